/* What `spin -DNAME=VALUE` can set. ../configurations.ts has the values that the tests use. */

/* Sizes. Times are in ticks. */
#ifndef N
#define N 2 /* Addresses: 2 or 3 */
#endif
#ifndef T
#define T 1 /* The session timeout */
#endif
#ifndef LAG
#define LAG 1 /* 0 to 3. Kubernetes' consistent read has none */
#endif
#ifndef CACHE
#define CACHE LAG /* The cache time */
#endif
#ifndef WATCH
#define WATCH 0 /* 1 if a replica whose readings fail may still see its removal, as in Kubernetes */
#endif
#ifndef EXACT
#define EXACT 0 /* 1 if a process runs only while its address is listed */
#endif
#ifndef DISKS
#define DISKS 0 /* 1 if the replicas have `storage` */
#endif

/* The start: one working cluster with data. A set of addresses is a bit mask, so 5 is {0, 2}. */
#ifndef REPLICAS
#define REPLICAS 1 /* Running, listed and in the cluster */
#endif
#ifndef VOTERS
#define VOTERS REPLICAS
#endif
#ifndef AHEAD
#define AHEAD 0 /* 1 if address 0 always has a write that the others of its cluster lack */
#endif
#ifndef SPARES
#define SPARES 0 /* Running, but not yet listed or in the cluster */
#endif
#ifndef FAR_SIDE
#define FAR_SIDE 0 /* Just cut off from the others */
#endif

/* The events. Each happens at most once at each address of its set. */
#ifndef EVENTS
#define EVENTS 99 /* The most events in one execution */
#endif
#ifndef STARTS
#define STARTS 0 /* A process starts */
#endif
#ifndef CRASHES
#define CRASHES 0 /* A process ends */
#endif
#ifndef WIPES
#define WIPES 0 /* The disk of an ended process is replaced by an empty one */
#endif
#ifndef SWAPS
#define SWAPS 0 /* It is replaced by that of the sole voter of a younger cluster, which is past its probation */
#endif
#ifndef LISTINGS
#define LISTINGS 0 /* The address enters the list */
#endif
#ifndef DELISTINGS
#define DELISTINGS 0 /* The address leaves the list */
#endif
#ifndef CUTS
#define CUTS 0 /* A partition takes the address to its far side, and may heal */
#endif
#ifndef SUSPENSIONS
#define SUSPENSIONS 0 /* The process is suspended, and may resume */
#endif
#ifndef OUTAGES
#define OUTAGES 0 /* Its readings fail, and may work again */
#endif
#ifndef MOVES
#define MOVES 0 /* It becomes the only voter, or one more voter */
#endif
#ifndef WRITES
#define WRITES 0 /* Its cluster stores a lasting key */
#endif
#ifndef REPORTS
#define REPORTS 0 /* An observer reports the leader of a winning cluster to it, and falls silent */
#endif
#ifndef CACHING
#define CACHING 0 /* Once delisted, these may keep their reading for the cache time */
#endif
#ifndef KEEPS
#define KEEPS 0 /* 1 if an operator at once keeps the cluster for which a young one has stopped */
#endif
#ifndef AGING
#define AGING 0 /* 1 if ten minutes may pass */
#endif

/* The properties to check; see properties.pml. */
#ifndef CHECKS
#define CHECKS ALL_PROPERTIES
#endif

/*
 * with(RULE) is true unless -DWITHOUT_RULE is given. That option defines the name as 1, so the pasted
 * word becomes SWITCH_1, whose comma moves `false` into second place.
 */
#define with(rule) unlessDefined(WITHOUT_##rule)
#define unlessDefined(name) pasted(name)
#define pasted(value) secondOf(SWITCH_##value, true, unused)
#define SWITCH_1 unused, false
#define secondOf(...) second(__VA_ARGS__)
#define second(a, b, ...) b
