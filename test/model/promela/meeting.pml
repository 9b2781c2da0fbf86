/* Rule 8: what a replica does about another cluster. See `ruling` and `Rivals`. */

#define isLater(a, b) (clusterOf(a).epoch > clusterOf(b).epoch)
#define isOlder(a, b) (clusterOf(a).bootstrap < clusterOf(b).bootstrap)
#define areRelated(a, b) (clusterOf(a).bootstrap == clusterOf(b).bootstrap)
/* The code also keeps a cluster young once it has lost. The model allows more: it may win later. */
#define isYoung(a) (clusterOf(a).bootstrap > lastOldBootstrap)
#define isEitherEmpty(a, b) (with(EMPTY_LOSES) && !(clusterOf(a).hasData && clusterOf(b).hasData))
#define isOnProbation(a, b) (with(PROBATION) && (isYoung(a) || isYoung(b)))

/* Whether the cluster of `a` wins against that of `b`. Each line is a row of the table. */
#define wins(a, b) \
  (areRelated(a, b) -> isLater(a, b) : \
  (isEitherEmpty(a, b) -> !clusterOf(b).hasData && (clusterOf(a).hasData || isOlder(a, b)) : \
  (isOnProbation(a, b) -> isOlder(a, b) : \
  isOlder(b, a))))

#define winsByLastRow(a, b) \
  (areRivals(a, b) && isOlder(b, a) && !isEitherEmpty(a, b) && !isOnProbation(a, b))

/* Whether `a` has the better log. Within one cluster, the address stands for the log and the id. */
#define outranks(a, b) \
  (replica[a].cluster == replica[b].cluster -> a < b : (areRivals(a, b) -> wins(a, b) : hasLog(a)))

/* Whether `a` may have writes that `b` lacks, so that more than its id makes it outrank `b`. */
#define isAhead(a, b) (areRivals(a, b) -> wins(a, b) : AHEAD && a == 0 && hasLog(a))

/* The observer's cluster may have ended long ago. The observer answers no census after this. */
inline stopForObserver(a) {
  onReport(a);
  replica[a].heldUp = TERM;
  replica[a].rivalLed = TERM;
  replica[a].excused = 0;
  replica[a].claim = 0;
  revoke(a)
}

/* Sets `stops` and `joins` for a replica whose cluster loses against that of `b`. */
inline judgeLoss(a, b) {
  if
  :: !replica[b].hasLeader ->
    /* An empty cluster would keep the data from recovering. */
    stops = !DISKS && isCandidate(b) && !areRelated(a, b) && isEitherEmpty(a, b) && clusterOf(b).hasData
  :: else ->
    stops = true;
    joins = (areRelated(a, b) -> !clusterOf(a).hasDiverged : isEitherEmpty(a, b) || KEEPS && isOnProbation(a, b))
  fi
}

/* A replica that starts from its disk asks its list before it leads. See `ForeignVolume`. */
inline askList(a) {
  when(replica[a].isReturning)
    /* That cluster may run at any listed address that is silent. */
    isOpposed = (replica[a].view & ~group[a] & ~(down & sideOf(a))) != 0;
    eachIn(j, replica[a].members)
      when(winsByLastRow(a, j))
        isOpposed = true;
        when(has(replica[a].view, j) && replica[j].hasLeader && with(YIELDING_TO_MAJORITY) &&
             isMajority(replica[a].members & replicasOf(replica[j].cluster), replica[a].view))
          replica[a].yieldsFor = 1
        done
      done
    done;
    /* The wait outlasts a failover, a partition, and a restart of that cluster that takes T. */
    when(replica[a].yieldsFor > 0 && isOpposed && with(WAIT_FOR_RESTARTS)) replica[a].yieldsFor = TERM + 1 done;
    when(replica[a].yieldsFor > 0) revoke(a) done
  done
}

inline meetRivals(a) {
  /* A report stands while its address is listed and silent. */
  set = replica[a].view & ~replica[a].members & ~(down & sideOf(a));
  replica[a].rivals = replica[a].rivals & set;
  replica[a].stopsFor = replica[a].stopsFor & set;
  eachIn(j, replica[a].members)
    when(areRivals(a, j))
      onMeeting(a);
      add(replica[a].rivals, j);
      when(isLater(j, a)) replica[a].isOvertaken = true done;
      when(mayBeWorking(j)) replica[a].rivalLed = TERM done;
      stops = false;
      joins = false;
      when(wins(j, a) && with(MEETING)) judgeLoss(a, j) done;
      when(stops)
        onLoss(a, j);
        add(replica[a].stopsFor, j);
        revoke(a)
      done;
      /* It keeps its log until the winner has the later epoch. */
      when(joins && isLater(j, a))
        onLeaving(a, j);
        printf("  %d leaves its cluster for that of %d\n", a, j);
        when(DISKS && with(SETTING_ASIDE)) add(replica[a].setAside, clusterOf(a).bootstrap) done;
        leaveCluster(a);
        replica[a].cluster = NONE;
        replica[a].voters = 0
      done
    done
  done
}
