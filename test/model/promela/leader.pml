/* What is left of Raft, and rule 7. See `LeadershipGuard` and `EpochFence`. */

/* The leader of each cluster in this tick, or N. */
hidden byte leaderOf[CLUSTERS + 1];

#define mayLead(a) (!isStopped(a) && (DISKS || hasPermit(a) || !with(PERMITS)) && \
  isMajority(group[a] & replicasOf(c), clusters[c].voters))

/* Replicas without a log join, and all that the leader reaches copy its log. */
inline replicate() {
  eachIn(j, group[leader] & replicasOf(NONE))
    leaveCluster(j);
    replica[j].cluster = c;
    replica[j].hasSeenDisks = false
  done;
  eachIn(j, group[leader] & replicasOf(c))
    replica[j].hasLeader = true;
    replica[j].isReturning = false;
    replica[j].yieldsFor = 0;
    replica[j].patience = (DISKS -> 0 : TERM);
    replica[j].voters = clusters[c].voters;
    when(DISKS && clusters[c].hasData) add(stored[j], clusters[c].bootstrap) done
  done
}

/* Rule 7: sets `isClear` to whether the leader may grant. */
inline fenceEpoch() {
  isClear = false;
  mustRaise = false;
  isOpposed = false;
  eachIn(j, set)
    when(replica[j].fence > 0) isClear = true done;
    when(replica[j].isOvertaken && with(OVERTAKING)) mustRaise = true done
  done;
  /*
   * After a gap it first takes a census. Its polls say that it leads, and of two new leaders at least
   * one sees the other.
   */
  eachIn(j, (!isClear && with(LOOKING_AROUND) -> group[leader] & ~set : 0))
    when(hasLog(j)) replica[j].rivalLed = TERM done;
    when(replica[j].hasLeader) isOpposed = true done
  done;
  /* No census asks a dropped replica with a disk. That replica finds this leader within the lag. */
  when(DISKS && !isClear && replica[leader].listenedFor < LAG && with(WAIT_FOR_DROPPED))
    replica[leader].listenedFor++;
    isOpposed = true
  done;
  when(!isOpposed)
    when(!isClear && with(RAISING) || mustRaise)
      printf("  %d raises the epoch\n", leader);
      makeLatest(c)
    done;
    eachIn(j, set) replica[j].isOvertaken = false done;
    when(replica[leader].rivalLed == 0 || !with(WAIT_FOR_RIVALS)) isClear = true done
  done
}

/* Rule 1: a session ends with the leader's permit. Observers hold sessions too, so it outlives a crash. */
inline grant() {
  printf("  %d grants in cluster %d\n", leader, c);
  onGrant();
  count = (!DISKS && with(PERMITS) && with(SHORT_SESSIONS) -> replica[leader].permit - LAG : TERM);
  clusters[c].session = max(clusters[c].session, count);
  when(clusters[c].epoch < clusterCount) clusters[c].hasDiverged = true done;
  eachIn(j, set)
    when(!isStopped(j)) replica[j].fence = max(replica[j].fence, count + GRACE) done
  done;
  replica[leader].fence = TERM + GRACE;
  replica[leader].listenedFor = 0
}

/* An election takes no time. The voter with the longest permit wins, because it can grant the most. */
inline electLeaders() {
  /* Rule 7: there is no gap while a permit lasts, or while a replica with a disk sees itself listed. */
  eachIn(i, running)
    when(replica[i].fence > 0 && !isStopped(i) && hasPermit(i))
      replica[i].fence = max(replica[i].fence, replica[i].permit - LAG)
    done;
    when(replica[i].fence > 0 && !isStopped(i) && isPinned(i) && isListed(i))
      replica[i].fence = max(replica[i].fence, TERM + GRACE - replica[i].readAge)
    done
  done;
  each(i) replica[i].hasLeader = false done;
  eachCluster(c)
    leader = N;
    eachIn(i, running & replicasOf(c) & clusters[c].voters)
      when(mayLead(i) && (leader == N || replica[i].permit > replica[leader % N].permit))
        leader = i
      done
    done;
    leaderOf[c] = leader;
    eachIn(i, replicasOf(c) & ~only(leader)) replica[i].listenedFor = 0 done;
    when(leader < N) replicate() done
  done
}

inline grantSessions() {
  granting = 0;
  eachCluster(c)
    leader = leaderOf[c];
    when(leader < N)
      set = group[leader] & replicasOf(c);
      fenceEpoch();
      when(isClear) grant() done
    done
  done
}
