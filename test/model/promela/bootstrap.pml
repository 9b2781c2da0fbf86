/*
 * A model of `bootstrap: 'auto'`. The numbered rules are in docs/explanation/automatic-bootstrap.md,
 * and test/README.md says what the model leaves out.
 *
 * Time passes in ticks. Between two ticks, any events may happen that the configuration still allows.
 * In a tick, every running replica reads the list, takes a census and applies the rules. Then every
 * cluster that has a leader grants a session, and the properties are checked.
 */
#include "options.pml"
#include "state.pml"
#include "meeting.pml"
#include "properties.pml"
#include "limits.pml"
#include "list.pml"
#include "permit.pml"
#include "start.pml"
#include "leader.pml"
#include "events.pml"

inline tick() {
  eachRunning(i) applyReading(i) done;
  findMembers();
  eachRunning(i) noteMembers(i) done;
  noteLateStarts();
  eachRunning(i) meetRivals(i) done;
  eachRunning(i) askList(i) done;
  eachRunning(i) renewByListing(i) done;
  eachRunning(i) renewByCensus(i) done;
  eachRunning(i) seekCluster(i) done;
  assumeLimits();
  electLeaders();
  grantSessions();
  checkProperties();
  countDown()
}

active proctype world() {
  d_step { setUp() };
end:
  do
  :: atomic { !isOutsideLimits && eventsLeft > 0 -> chooseEvent(); d_step { applyEvent() } }
  :: atomic { !isOutsideLimits -> chooseReadings(); d_step { tick() } }
  od
}
