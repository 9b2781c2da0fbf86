/* The state of the world, and how time changes it. */

/* Evidence from tick t covers the ticks t to t + T, because it may date from the very end of t. */
#define TERM (T + 1)
/* A replica remembers an address for the cache time plus 2 T after it dropped out. */
#define MEMORY (CACHE + 2 * T + 2)
/* No replacement can start within the lag after a cluster with disks has stopped. */
#define GRACE (DISKS -> LAG : 0)
/* Even without a lag, the limits need the list of the previous tick. */
#if LAG == 0
#define HISTORY 1
#else
#define HISTORY LAG
#endif
#define NEVER_READ (T + 2)
#define NEVER_ANCHORED (LAG + T + 1)
/* Clusters are numbered from 1. A number is used again when nothing is left of its cluster. */
#define CLUSTERS (N + 1)
#define NONE 0

typedef Replica {
  byte cluster;     /* The cluster that its log belongs to */
  byte voters;      /* The voters, according to its own log */
  bool hasLeader;
  byte patience;    /* Ticks until it has been without a leader for T */
  byte members;     /* The other replicas that answer it */

  byte view;        /* The addresses of its latest reading */
  byte readAge;     /* Ticks since that reading */
  byte unsettled;   /* Ticks until its view has not changed for the lag plus T */
  byte dropped;     /* Ticks until a reading can prove that it is listed again after a removal */
  byte memory[N];   /* Ticks until it forgets each address */
  byte ended;       /* The addresses where it has proof that the replica has ended */

  byte permit;      /* The rest of its permit plus the lag, so that it also measures a short gap */
  byte anchorAge;   /* Ticks since the last reading that made it an anchor */
  byte excused;     /* The addresses whose silence does not keep it from resuming */
  byte resumesIn;   /* Ticks until it resumes, while its census finds nothing against that */
  byte asleepFor;   /* How long it has been suspended, up to the lag plus T */
  bool hasStalled;  /* It was suspended for that long since its last permit */

  byte claim;       /* 0: none. 1: it is asking. 2 + n: all have been idle for n ticks */
  byte promise;     /* The rest of its promise to stay idle */
  bool hasSeenDisks;

  byte fence;       /* For how long its cluster may grant without raising the epoch */
  byte listenedFor; /* Ticks for which it has led after a gap, up to the lag. Only with disks */
  bool isOvertaken; /* It has heard of a later epoch than its cluster's */
  byte rivals;      /* The addresses that last reported another cluster */
  byte stopsFor;    /* Those of them whose cluster stops its own */
  byte heldUp;      /* Ticks until the report of a silent observer lapses */
  byte rivalLed;    /* Ticks until every other cluster has been without a leader or a permit for T */
  bool isReturning; /* It has started from its disk, and has had no leader since */
  byte yieldsFor;   /* Ticks until it stops waiting for the cluster that a majority of its list was in */
  byte setAside     /* The bootstraps whose data it has set aside on its disk */
}

typedef Cluster {
  byte epoch;       /* Only the order of epochs matters, so this is a rank. 0 if the number is free */
  byte bootstrap;   /* The empty bootstrap that its data descends from, counted from 1 */
  byte voters;
  bool hasData;     /* It has keys that are not ephemeral */
  bool hasDiverged; /* It has granted since a later epoch began */
  byte session      /* The rest of the longest session that it has granted */
}

Replica replica[N];
Cluster clusters[CLUSTERS + 1];
byte clusterCount;
byte bootstraps;
byte lastOldBootstrap; /* Those up to this one were more than ten minutes ago */

/* Sets of addresses. list[0] is the true list, and list[n] is what it was n ticks ago. */
byte list[HISTORY + 1];
byte running;
byte suspended;
byte farSide;  /* These reach each other, and no other address */
byte failing;  /* Their readings fail */
byte cacheLeft[N];
byte cachedReaders; /* Their reading in this tick is older than the lag */

/* What really happened. Only the limits and the properties read this. No rule does. */
bool isOutsideLimits;
bool isBehind[CLUSTERS + 1]; /* Another cluster has granted a higher token */
byte everDelisted;
byte sleptDelisted;          /* They were suspended while they were delisted */
byte missedDelisting;        /* The same, or they could not read a current list, or they have disks */
byte unawareOfDelisting;     /* They were delisted, and have not seen that for the lag plus T */
byte usedCache;              /* They have had a reading that was older than the lag */
byte newFor[N];              /* Ticks until its process has run and been listed for the lag */
byte brieflyListed;          /* They were delisted at most the lag after they were listed */
byte predecessors[N];        /* The listed replicas of its cluster that it reached while it was listed */
byte stored[N];              /* The bootstraps whose data was written to its disk */
bool hasAnyClaimed;

/* Scratch values. None outlives a d_step, so they are not part of the state. */
#define silent silentAddresses /* The generated verifier has a `silent` of its own */
hidden byte i, j, k, c, d, set, known, silent, refusing, count, leader, granting;
hidden byte isClear, isOpposed, seesWorkingRival, mayClaim, arePromised, stops, joins, isCutOff, mustRaise;
hidden byte group[N]; /* The replicas that each one reaches in this tick, itself included */

#define ALL ((1 << N) - 1)
#define only(a) (1 << (a))
#define has(addresses, a) (((addresses) >> (a)) & 1)
#define add(addresses, a) addresses = addresses | only(a)
#define remove(addresses, a) addresses = addresses & ~only(a)
#define sizeOf(addresses) (has(addresses, 0) + has(addresses, 1) + has(addresses, 2))
#define isMajority(some, all) (2 * sizeOf((some) & (all)) > sizeOf(all))
#define max(a, b) ((a) > (b) -> (a) : (b))
#define decrease(timer) timer = timer - (timer > 0)

/* `when(condition) … done` is an `if` without an `else`. The loops also end with `done`. */
#define when(condition) { if :: !(condition) :: else ->
#define done fi }
#define each(a) for (a : 0 .. N - 1) when(true)
#define eachIn(a, addresses) for (a : 0 .. N - 1) when(has(addresses, a))
#define eachRunning(a) eachIn(a, running)
#define eachCluster(n) for (n : 1 .. CLUSTERS) when(clusters[n].epoch != 0)

#define clusterOf(a) clusters[replica[a].cluster]
#define isIn(a, n) ((a) < N && replica[(a) % N].cluster == (n))
#define replicasOf(n) (isIn(0, n) | isIn(1, n) << 1 | isIn(2, n) << 2)
#define sideOf(a) (has(farSide, a) -> farSide : ALL & ~farSide)
#define down (ALL & ~(running | suspended))

#define remembers(a, b) ((b) < N && replica[a].memory[(b) % N] > 0)
#define absentTicks(a, b) (MEMORY - 1 - replica[a].memory[b])
#define rememberedBy(a) (remembers(a, 0) | remembers(a, 1) << 1 | remembers(a, 2) << 2)

/* The list n ticks ago, but no older than a reading can be. */
#define laggedList(n) list[((n) < 0 || (n) > LAG -> LAG : (n))]

#define hasLog(a) (replica[a].cluster != NONE)
#define areRivals(a, b) (hasLog(a) && hasLog(b) && replica[a].cluster != replica[b].cluster)
#define isListed(a) (has(replica[a].view, a) && replica[a].readAge <= T)
#define seesItselfDropped(a) (replica[a].readAge == 0 && !has(replica[a].view, a) && \
  replica[a].view != 0 && replica[a].anchorAge >= LAG + T)
#define isRemoved(a) (replica[a].readAge != NEVER_READ && !has(replica[a].view, a) || replica[a].dropped > 0)
#define isVoter(a) has(replica[a].voters, a)
#define hasPermit(a) (replica[a].permit > LAG)
/* A replica with a permit can be elected at any time, also behind a partition. */
#define mayBeWorking(a) (replica[a].hasLeader || hasPermit(a))
#define isAnchor(a) (hasPermit(a) && replica[a].anchorAge <= T)
#define isIdle(a) (replica[a].claim > 0 || replica[a].promise > 0)
#define hasLost(a) (replica[a].stopsFor != 0 || replica[a].heldUp > 0 || replica[a].yieldsFor > 0)
#define isStopped(a) (isIdle(a) || hasLost(a))
#define isCandidate(a) (isListed(a) && !hasLost(a))
#define isPinned(a) (DISKS && hasLog(a))

/* The replica gives up its permit and its certainty about the epoch. */
inline revoke(a) {
  replica[a].permit = 0;
  replica[a].anchorAge = NEVER_ANCHORED;
  replica[a].resumesIn = 0;
  replica[a].fence = 0;
  replica[a].listenedFor = 0
}

/* The replica drops what it knew as a member of its cluster. */
inline leaveCluster(a) {
  revoke(a);
  replica[a].excused = 0;
  replica[a].hasLeader = false;
  replica[a].hasStalled = false;
  replica[a].isOvertaken = false;
  replica[a].rivals = 0;
  replica[a].stopsFor = 0;
  replica[a].heldUp = 0;
  replica[a].isReturning = false;
  replica[a].yieldsFor = 0;
  replica[a].claim = 0;
  replica[a].promise = 0
}

/* Ends a tick. The timers of a suspended replica run too, because it learns how long it was away. */
inline countDown() {
  each(i)
    decrease(cacheLeft[i]);
    decrease(newFor[i]);
    when(!has(down, i))
      when(has(suspended, i) && replica[i].asleepFor < LAG + T) replica[i].asleepFor++ done;
      decrease(replica[i].patience);
      decrease(replica[i].unsettled);
      /* Only a reading takes the last tick away. */
      when(replica[i].dropped > 1) replica[i].dropped-- done;
      decrease(replica[i].permit);
      decrease(replica[i].promise);
      decrease(replica[i].fence);
      decrease(replica[i].rivalLed);
      decrease(replica[i].yieldsFor);
      when(with(LAPSING_REPORTS)) decrease(replica[i].heldUp) done;
      when(replica[i].readAge <= T) replica[i].readAge++ done;
      when(replica[i].anchorAge < NEVER_ANCHORED) replica[i].anchorAge++ done;
      set = (replica[i].view | replica[i].members) & ~replica[i].ended & ~only(i);
      each(j)
        when(has(set, j)) replica[i].memory[j] = MEMORY done;
        /* Only a reading takes the last tick away. */
        when(replica[i].memory[j] > 1) replica[i].memory[j]-- done
      done
    done
  done;
  eachCluster(c)
    decrease(clusters[c].session);
    when(clusters[c].session == 0 && replicasOf(c) == 0)
      makeLatest(c);
      clusterCount--;
      clusters[c].epoch = 0;
      clusters[c].bootstrap = 0;
      clusters[c].voters = 0;
      clusters[c].hasData = false
    done
  done;
  for (k : 1 .. HISTORY) { list[HISTORY + 1 - k] = list[HISTORY - k] };
  skip /* A d_step cannot end with a loop */
}

/* Sets the epoch of a cluster to the clock, which is later than every other epoch. */
inline makeLatest(n) {
  eachCluster(d)
    when(clusters[d].epoch > clusters[n].epoch) clusters[d].epoch-- done
  done;
  clusters[n].epoch = clusterCount;
  clusters[n].hasDiverged = false;
  isBehind[n] = false
}
