/*
 * The limits of the design, as assumptions. An execution ends, unchecked, in the tick in which it breaks
 * one. -DWITHOUT_LIMIT_A and so on let it continue.
 */

/* The replicas that took a census as evidence in this tick. 0 in every stored state. */
byte censusTakers;

#define unableToRead (failing | cachedReaders)
#define surelyListed (list[0] & laggedList(1) & laggedList(LAG - 1) & list[LAG])
/* With disks, the replicas that find `a` within the lag, or that it finds: one reads the other's address. */
#define soonFound(a) (DISKS -> sideOf(a) & \
  ((has(unableToRead, a) -> 0 : list[0]) | (has(list[0], a) -> ALL & ~unableToRead : 0)) : 0)
#define assumeNot(limit, condition) isOutsideLimits = isOutsideLimits || limit && (condition)

inline noteHistory() {
  eachIn(i, sleptDelisted)
    when(hasPermit(i) && !has(censusTakers & failing, i)) remove(sleptDelisted, i) done
  done;
  eachIn(i, ALL & ~list[0] & ~replicasOf(NONE))
    when(has(suspended, i) && !hasPermit(i)) add(sleptDelisted, i) done;
    when(DISKS || has(suspended | unableToRead, i)) add(missedDelisting, i) done;
    when(!DISKS && has(list[1] | cachedReaders, i)) add(unawareOfDelisting, i) done;
    when(seesItselfDropped(i)) remove(unawareOfDelisting, i) done
  done;
  when(checks(RESUMES)) everDelisted = everDelisted | ALL & ~list[0] done;
  eachIn(i, running & ~replicasOf(NONE) & list[0] & DELISTINGS)
    when(newFor[i] > 1)
      predecessors[i] = predecessors[i] | replica[i].members & replicasOf(replica[i].cluster) & list[0]
    done
  done;
  usedCache = usedCache | cachedReaders
}

/*
 * Sets `isCutOff` to whether `a` cannot hear of a replacement: one runs or is claimed at one of
 * `addresses`, or only the sessions of its observers are left.
 */
inline judgeCutOff(a, addresses) {
  isCutOff = false;
  eachIn(j, running & addresses)
    when(areRivals(a, j) || replica[j].claim > 0) isCutOff = true done
  done;
  eachCluster(d)
    when(d != replica[a].cluster && clusters[d].session > 0 && (replicasOf(d) & running) == 0)
      isCutOff = true
    done
  done
}

inline assumeLimits() {
  noteHistory();
  eachIn(i, running & ~replicasOf(NONE))
    /*
     * A. Every replica of a cluster is delisted, or has given the cluster up. One that was running then
     * reads itself from a cache, or is a voter that cannot read the list and has not seen its removal.
     * All replicas that it knows answer or have ended.
     */
    isClear = has(censusTakers & unableToRead & ~sleptDelisted, i) &&
      !(has(failing, i) && (isRemoved(i) || !isVoter(i)));
    eachIn(j, replicasOf(replica[i].cluster) & surelyListed)
      when(!isIdle(j)) isClear = false done
    done;
    assumeNot(with(LIMIT_A), isClear);

    /*
     * B. A replica was delisted while it was suspended or unable to read the list, or it has a disk. It
     * returns to the list while it is cut off from its replacement: by the partition, or because the
     * replacement is delisted and neither has seen the other. With disks, the latter counts only if the
     * replacement cannot read the list.
     */
    set = ALL & ~sideOf(i) | ALL & ~group[i] & ~list[0] & ~soonFound(i);
    judgeCutOff(i, set);
    assumeNot(with(LIMIT_B), has(missedDelisting & list[0], i) && isCutOff);

    /* D. The same for a replica that returns before it has seen itself delisted for the lag plus T. */
    assumeNot(with(LIMIT_D), has(unawareOfDelisting & ~missedDelisting & list[0], i) && isCutOff);

    /* F. A replica with a disk runs while it is delisted and cannot find or reach its replacement. */
    set = ALL & ~group[i] & ~soonFound(i);
    judgeCutOff(i, set);
    assumeNot(with(LIMIT_F), DISKS && !has(surelyListed, i) && isCutOff);

    /* G. A foreign disk has not found a working majority at its start, and the two clusters are cut off. */
    judgeCutOff(i, ALL & ~group[i]);
    assumeNot(with(LIMIT_G), SWAPS && clusterCount == 2 && cameLate == 0 && isCutOff)
  done;

  /* E. A delisted replica reads itself from a cache, unknown to a replacement that it does not reach. */
  eachIn(i, usedCache & running)
    eachIn(j, running & ~group[i])
      assumeNot(with(LIMIT_E), (!remembers(j, i) || has(replica[j].ended, i)) &&
        (replica[j].claim > 0 || areRivals(i, j)))
    done
  done;
  censusTakers = 0;
  cachedReaders = 0
}

/* The replica `a` starts a cluster, after a census of `known`. */
inline assumeAtStart(a) {
  /*
   * C. A running replica was delisted at most the lag after it was listed, so that `a` does not know
   * it. Its predecessor is still listed, and so must be dead or idle.
   */
  eachIn(j, brieflyListed & running & ~known & ~only(a))
    assumeNot(with(LIMIT_C), (predecessors[j] & replica[a].view) != 0)
  done;
  /* C and E again, where the replica that the others could not see is the one that starts. */
  eachCluster(d)
    when(clusters[d].session > 0)
      assumeNot(with(LIMIT_C), has(brieflyListed, a));
      assumeNot(with(LIMIT_E), has(usedCache | cachedReaders, a))
    done
  done
}
