/* The properties. CHECKS is a set of these. */
#define ONE_HOLDER 1     /* Two clusters never hold a session at once */
#define RISING_TOKENS 2  /* No cluster grants after another has granted with a later epoch */
#define DATA_WINS 4      /* An empty or young cluster or a worse log never displaces data, nor a late disk a working majority. No disk loses any */
#define KEEPS_PERMIT 8   /* Voters and listed learners never lose a permit while all replicas reach each other */
#define RESUMES 16       /* A listed majority resumes, whatever known replica is silent */
#define HEALS 32         /* After the last repair, exactly one cluster grants, with the highest tokens */
#define ALL_PROPERTIES 63
#define DATA_AND_HEALING (DATA_WINS | HEALS) /* These hold beyond the limits too */

/* These are not properties. Checking one fails if it happens, which shows that the model can do it. */
#define RECOVERY 64
#define BOOTSTRAP 128
#define RESUMPTION 256
#define MEETING_OF_TWO 512

#define checks(property) (((CHECKS) & property) != 0)
#define check(property, condition) assert(!checks(property) || isOutsideLimits || (condition))
#define reaches(goal, condition) check(goal, !(condition))

/* Progress is checked as safety: a count of the ticks for which something is overdue has a bound. */
#define RESUMES_WITHIN (MEMORY + 2 * LAG + T)
#define HEALS_WITHIN (CACHE + 3 * LAG + 3 * T + 2)
hidden byte holders, isDue;
byte resumeTicks;
byte healTicks;
/* Sets of replicas, as of the previous tick. */
byte permitHolders; /* They reached all others, and renewed their permit */
byte steady = REPLICAS; /* They have always run, been listed and read the list */
byte nearSteady; /* They reached one of those */

byte justStarted; /* They have a foreign disk, and have started since the previous tick */
byte cameLate;    /* They then reached a working majority of their list, whose cluster has not been gone for T */
byte goneTicks;

inline noteLateStarts() {
  eachIn(i, justStarted)
    set = group[i] & replicasOf(1);
    eachIn(j, set & replica[i].view)
      when(replica[j].hasLeader && isMajority(set, replica[i].view)) add(cameLate, i) done
    done
  done;
  justStarted = 0;
  goneTicks = (cameLate != 0 && (running & replicasOf(1) & list[0] & list[LAG]) == 0 -> goneTicks + 1 : 0);
  when(goneTicks > T) cameLate = 0 done
}

inline onStart(a) {
  assumeAtStart(a);
  reaches(RECOVERY, hasLog(a));
  reaches(BOOTSTRAP, !hasLog(a));
  /* A recovery may lose writes, so it must not happen in reach of a majority that has them all. */
  check(DATA_WINS, !hasLog(a) || replica[a].voters != clusterOf(a).voters ||
    !isMajority(group[a] & replicasOf(replica[a].cluster), clusterOf(a).voters));
  eachIn(j, replica[a].members)
    /* An empty cluster must not start in reach of data. */
    check(DATA_WINS, hasLog(a) || !hasLog(j) || !clusterOf(j).hasData);
    /* Nor must a recovery start in reach of a listed replica with a better log. */
    check(DATA_WINS, !hasLog(a) || !has(replica[a].view, j) || !isAhead(j, a))
  done
}

inline onMeeting(a) {
  reaches(MEETING_OF_TWO, true)
}

/* The replica `a` gives up its permit and its excuses for an observer, as it would for a claim. */
inline onReport(a) {
  hasAnyClaimed = checks(RESUMES);
  remove(permitHolders, a);
  remove(nearSteady, a);
  remove(steady, a)
}

/* The replica `a` stops for the cluster of `b`. */
inline onLoss(a, b) {
  /* The meeting has had its effect, so limits B and D no longer excuse these replicas. */
  missedDelisting = missedDelisting & ~group[a];
  unawareOfDelisting = unawareOfDelisting & ~group[a];
  check(DATA_WINS, !has(cameLate, b));
  check(DATA_WINS, !clusterOf(a).hasData || clusterOf(b).hasData && !(isYoung(b) && isOlder(a, b)))
}

/* The replica `a` leaves its cluster for that of `b`. Only an operator may give up another history. */
inline onLeaving(a, b) {
  check(DATA_WINS, !clusterOf(a).hasData || areRelated(a, b) || KEEPS)
}

/* The cluster `c` grants. */
inline onGrant() {
  add(granting, c);
  check(RISING_TOKENS, !isBehind[c]);
  eachCluster(d)
    when(clusters[d].epoch < clusters[c].epoch) isBehind[d] = true done
  done
}

inline checkKeepsPermit() {
  eachIn(i, steady)
    when(!has(running & list[0] & ~failing, i) || replica[i].cluster != 1 || isIdle(i))
      remove(steady, i)
    done
  done;
  set = 0;
  known = 0;
  eachIn(i, (clusterCount == 1 -> running & ~replicasOf(NONE) : 0))
    /* A learner needs no permit, and renews none unless its current reading lists it. */
    when(!isIdle(i) && replica[i].heldUp == 0 && (isVoter(i) || isListed(i) && replica[i].readAge == 0))
      /*
       * All reach each other. A replica needs a first reading, to know whom to ask. It needs a current
       * one once it has seen its removal.
       */
      when(group[i] == running && (farSide | suspended) == 0 && replica[i].readAge != NEVER_READ &&
           !(has(failing, i) && isRemoved(i)))
        when(replica[i].permit == TERM + LAG) add(set, i) done;
        check(KEEPS_PERMIT, has(set | ~permitHolders, i))
      done;
      /* Whatever is silent, it is enough to reach one replica that the list has always shown. */
      when((group[i] & steady) != 0)
        check(KEEPS_PERMIT, hasPermit(i) || !has(nearSteady, i));
        add(known, i)
      done
    done
  done;
  permitHolders = set;
  nearSteady = known
}

/*
 * A majority of the first cluster's voters reach each other. With disks that is enough, unless another
 * cluster is past its probation and did not come late. In memory they must have been listed throughout and read the list,
 * no replica may have claimed, and every silent address in the list must have been there from the start.
 */
inline checkResumes() {
  isDue = false;
  eachIn(i, running & REPLICAS & replicasOf(1) & clusters[1].voters)
    set = group[i] & replicasOf(1) & (DISKS -> ALL : ~everDelisted & ~failing);
    known = REPLICAS & ~everDelisted;
    when(clusters[1].bootstrap == 1 && has(set, i) && isMajority(set, clusters[1].voters) &&
         (DISKS -> lastOldBootstrap == 1 || cameLate != 0 : !hasAnyClaimed && (list[0] & ~group[i] & ~known) == 0))
      isDue = true
    done
  done;
  resumeTicks = (isDue && !has(granting, 1) -> resumeTicks + 1 : 0);
  check(RESUMES, resumeTicks <= RESUMES_WITHIN)
}

/* The list is right and works, and all reach each other. Clusters with disks have their majorities. */
inline checkHeals() {
  isDue = running != 0 && list[0] == running && (farSide | suspended | failing) == 0;
  when(DISKS && clusterCount == 0) isDue = false done;
  eachCluster(c)
    when(DISKS && !isMajority(running & replicasOf(c), clusters[c].voters)) isDue = false done;
    when(has(granting, c) && holders == 1)
      isClear = true;
      eachIn(j, running & ~replicasOf(NONE))
        when(clusterOf(j).epoch > clusters[c].epoch) isClear = false done
      done;
      when(isClear) isDue = false done
    done
  done;
  healTicks = (isDue -> healTicks + 1 : 0);
  check(HEALS, healTicks <= HEALS_WITHIN)
}

inline checkProperties() {
  holders = 0;
  eachCluster(c) holders = holders + (clusters[c].session > 0) done;
  check(ONE_HOLDER, holders <= 1);
  eachIn(i, (DISKS -> ALL : 0))
    check(DATA_WINS, (stored[i] & ~replica[i].setAside & ~only(clusterOf(i).bootstrap)) == 0)
  done;
  when(checks(HEALS)) checkHeals() done;
  when(checks(KEEPS_PERMIT) && !DISKS) checkKeepsPermit() done;
  when(checks(RESUMES)) checkResumes() done;
  printf("tick\n")
}
