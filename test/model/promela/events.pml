/* The initial state, and what the orchestrator, the network and the application may do. */

mtype = {
  start, crash, wipe, swap, enlist, delist, cut, heal, suspend, resume, failReadings, repairReadings,
  takeAllVotes, addVote, write, hearObserver, tenMinutesPass
};

byte eventsLeft = EVENTS;
byte starts = STARTS, crashes = CRASHES, wipes = WIPES, listings = LISTINGS, delistings = DELISTINGS;
byte cuts = CUTS, suspensions = SUSPENSIONS, outages = OUTAGES, moves = MOVES, writes = WRITES;
byte reports = REPORTS, swaps = SWAPS;

/* The chosen event. Both are 0 in every stored state. */
mtype event;
byte at;

inline setUp() {
  for (k : 0 .. HISTORY) { list[k] = REPLICAS };
  clusterCount = 1;
  bootstraps = 1;
  lastOldBootstrap = 1;
  clusters[1].epoch = 1;
  clusters[1].bootstrap = 1;
  clusters[1].voters = VOTERS;
  clusters[1].hasData = true;
  clusters[1].session = TERM;
  each(i)
    replica[i].readAge = NEVER_READ;
    replica[i].anchorAge = NEVER_ANCHORED
  done;
  eachIn(i, REPLICAS)
    replica[i].cluster = 1;
    replica[i].voters = VOTERS;
    replica[i].hasLeader = true;
    replica[i].patience = TERM;
    replica[i].members = REPLICAS & ~only(i);
    replica[i].view = REPLICAS;
    replica[i].readAge = 0;
    replica[i].fence = TERM + GRACE;
    when(DISKS) add(stored[i], 1) done;
    when(!DISKS) anchor(i) done
  done;
  running = REPLICAS | SPARES;
  farSide = FAR_SIDE;
  countDown()
}

/* Raft changes the voters only through a majority of the present ones. */
#define mayReconfigure(a) (has(running, a) && replica[a].hasLeader && \
  isMajority(running & sideOf(a) & replicasOf(replica[a].cluster), clusterOf(a).voters))

inline chooseEvent() {
  if
  :: at = 0
  :: at = 1
  :: N > 2 -> at = 2
  fi;
  if
  :: has(starts & down, at) && (!EXACT || has(list[0], at)) -> event = start
  :: has(crashes & ~down, at) -> event = crash
  :: has(wipes & down, at) && hasLog(at) -> event = wipe
  :: has(swaps & down, at) && clusterCount == 1 -> event = swap
  :: has(listings & ~list[0], at) -> event = enlist
  :: has(delistings & list[0], at) && (!EXACT || has(down, at)) -> event = delist
  :: has(cuts, at) -> event = cut
  :: at == 0 && farSide != 0 -> event = heal
  :: has(suspensions & running, at) -> event = suspend
  :: has(suspended, at) -> event = resume
  :: has(outages, at) -> event = failReadings
  :: has(failing, at) -> event = repairReadings
  :: has(moves, at) && mayReconfigure(at) && clusterOf(at).voters != only(at) -> event = takeAllVotes
  :: has(moves, at) && mayReconfigure(at) && !has(clusterOf(at).voters, at) -> event = addVote
  :: has(writes & running, at) && replica[at].hasLeader && clusterOf(at).session > 0 &&
     !clusterOf(at).hasData -> event = write
  :: has(reports & running, at) && hasLog(at) -> event = hearObserver
  :: at == 0 && AGING && lastOldBootstrap < bootstraps -> event = tenMinutesPass
  :: else
  fi
}

/* A process loses its memory. With `storage` it keeps its log. */
inline endProcess(a) {
  replica[a].asleepFor = 0;
  remove(running, a);
  remove(suspended, a);
  leaveCluster(a);
  when(!DISKS)
    replica[a].cluster = NONE;
    replica[a].voters = 0;
    remove(missedDelisting, a);
    remove(unawareOfDelisting, a)
  done;
  replica[a].patience = 0;
  replica[a].members = 0;
  replica[a].view = 0;
  replica[a].readAge = NEVER_READ;
  replica[a].unsettled = 0;
  replica[a].dropped = 0;
  replica[a].ended = 0;
  replica[a].rivalLed = 0;
  replica[a].hasSeenDisks = false;
  each(j) replica[a].memory[j] = 0 done;
  remove(permitHolders, a);
  remove(nearSteady, a);
  remove(steady, a);
  remove(justStarted, a);
  remove(cameLate, a);
  remove(usedCache, a);
  remove(sleptDelisted, a);
  remove(brieflyListed, a);
  newFor[a] = 0;
  predecessors[a] = 0
}

inline applyEvent() {
  when(event != 0)
    printf("%e %d\n", event, at);
    when(EVENTS < 99) eventsLeft-- done;
    /* A fault also delays healing if it is repaired before the next tick. */
    healTicks = 0
  done;
  if
  :: event == start ->
    remove(starts, at);
    add(running, at);
    /* Only a cluster that is past its probation wins by the last row. The others would only add states. */
    when(isPinned(at) && (AGING || SWAPS)) replica[at].isReturning = true done;
    when(SWAPS && replica[at].cluster == 2) add(justStarted, at) done;
    when(has(list[0] & delistings, at)) newFor[at] = LAG + 1 done;
    when(has(~list[0] & (laggedList(1) | laggedList(LAG - 1) | list[LAG]), at)) add(brieflyListed, at) done
  :: event == crash -> remove(crashes, at); endProcess(at)
  :: event == wipe ->
    remove(wipes, at);
    remove(missedDelisting, at);
    replica[at].cluster = NONE;
    replica[at].voters = 0;
    replica[at].setAside = 0;
    stored[at] = 0
  :: event == swap ->
    remove(swaps, at);
    clusterCount = 2;
    bootstraps = 2;
    lastOldBootstrap = 2;
    clusters[2].epoch = 2;
    clusters[2].bootstrap = 2;
    clusters[2].voters = only(at);
    clusters[2].hasData = true;
    replica[at].cluster = 2;
    replica[at].voters = only(at);
    stored[at] = only(2)
  :: event == enlist ->
    remove(listings, at);
    add(list[0], at);
    cacheLeft[at] = 0;
    when(has(delistings & ~down, at)) newFor[at] = LAG + 1 done
  :: event == delist ->
    remove(delistings, at);
    remove(list[0], at);
    when(newFor[at] > 0) add(brieflyListed, at) done;
    newFor[at] = 0;
    when(has(CACHING, at)) cacheLeft[at] = CACHE done
  :: event == cut -> remove(cuts, at); add(farSide, at)
  :: event == heal -> farSide = 0
  :: event == suspend ->
    remove(suspensions, at);
    remove(running, at);
    add(suspended, at);
    replica[at].hasLeader = false;
    replica[at].claim = 0;
    replica[at].resumesIn = 0
  :: event == resume ->
    remove(suspended, at);
    add(running, at);
    when(!isPinned(at) && replica[at].asleepFor == LAG + T) replica[at].hasStalled = true done;
    replica[at].asleepFor = 0
  :: event == failReadings -> remove(outages, at); add(failing, at)
  :: event == repairReadings -> remove(failing, at)
  :: event == takeAllVotes || event == addVote ->
    remove(moves, at);
    clusterOf(at).voters = only(at) | (event == addVote -> clusterOf(at).voters : 0);
    eachIn(j, running & sideOf(at) & replicasOf(replica[at].cluster))
      replica[j].voters = clusterOf(at).voters
    done
  :: event == write -> remove(writes, at); clusterOf(at).hasData = true
  :: event == hearObserver -> remove(reports, at); stopForObserver(at)
  :: event == tenMinutesPass -> lastOldBootstrap = bootstraps
  :: else
  fi;
  event = 0;
  at = 0
}
