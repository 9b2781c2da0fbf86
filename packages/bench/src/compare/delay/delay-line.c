/*
 * Delays and drops packets on a kernel that has no netem. `delay-line DEVICE MICROSECONDS PERCENT`
 * reads each packet that is routed to the tun device. It drops that share at random, and writes the
 * others back after the delay. It answers any input with its counts as a line of JSON, and exits when
 * its standard input ends.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <net/if.h>
#include <linux/if_tun.h>
#include <netinet/ip.h>
#include <poll.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

enum { CAPACITY = 1024, PACKET_BYTES = 1 << 16, SECOND_NS = 1000000000 };

/* A ring of the packets from `oldest` up to `next`. All wait equally long, so they stay in order. */
static struct packet { long due_ns; ssize_t length; char bytes[PACKET_BYTES]; } ring[CAPACITY];
static unsigned oldest, next;

static long delay_ns;
static double loss_share;
/* By the protocol's number in the IP header. */
static long seen[256], dropped[256];
static long sent, total_late_ns, most_late_ns;

static long now_ns(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * SECOND_NS + now.tv_nsec;
}

static void fail(const char *what) {
  perror(what);
  exit(1);
}

static void receive(int tun) {
  while (next - oldest < CAPACITY) {
    struct packet *packet = &ring[next % CAPACITY];
    packet->length = read(tun, packet->bytes, PACKET_BYTES);
    if (packet->length <= 0) return;
    unsigned char protocol = ((struct iphdr *)packet->bytes)->protocol;
    seen[protocol]++;
    if (drand48() < loss_share) {
      dropped[protocol]++;
      continue;
    }
    packet->due_ns = now_ns() + delay_ns;
    next++;
  }
}

/* Returns the nanoseconds until the next packet is due, or -1 if none is waiting. */
static long send_due(int tun) {
  for (; oldest != next; oldest++) {
    struct packet *packet = &ring[oldest % CAPACITY];
    long left_ns = packet->due_ns - now_ns();
    if (left_ns > 0) return left_ns;
    if (write(tun, packet->bytes, packet->length) < 0) fail("cannot write a packet");
    sent++;
    total_late_ns -= left_ns;
    if (-left_ns > most_late_ns) most_late_ns = -left_ns;
  }
  return -1;
}

/* Returns 0 when standard input has ended. */
static int answer(void) {
  char request;
  if (read(STDIN_FILENO, &request, 1) <= 0) return 0;
  printf("{\"tcp\":{\"seen\":%ld,\"dropped\":%ld},\"udp\":{\"seen\":%ld,\"dropped\":%ld},"
         "\"meanDelayMs\":%.3f,\"maxDelayMs\":%.3f}\n",
         seen[IPPROTO_TCP], dropped[IPPROTO_TCP], seen[IPPROTO_UDP], dropped[IPPROTO_UDP],
         (delay_ns + (sent > 0 ? total_late_ns / sent : 0)) / 1e6, (delay_ns + most_late_ns) / 1e6);
  fflush(stdout);
  return 1;
}

int main(int argc, char **argv) {
  if (argc != 4) return 2;
  struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
  snprintf(request.ifr_name, sizeof request.ifr_name, "%s", argv[1]);
  int tun = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (tun < 0 || ioctl(tun, TUNSETIFF, &request) < 0) fail("cannot open the tun device");
  /* Both keep the delay exact while the cores are busy. The first works only for root. */
  sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){.sched_priority = 1});
  prctl(PR_SET_TIMERSLACK, 1);
  delay_ns = atol(argv[2]) * 1000;
  loss_share = atof(argv[3]) / 100;
  srand48(now_ns());
  for (;;) {
    long wait_ns = send_due(tun);
    struct timespec wait = {wait_ns / SECOND_NS, wait_ns % SECOND_NS};
    struct pollfd polled[] = {{STDIN_FILENO, POLLIN, 0}, {tun, POLLIN, 0}};
    ppoll(polled, next - oldest < CAPACITY ? 2 : 1, wait_ns < 0 ? NULL : &wait, NULL);
    if (polled[0].revents != 0 && !answer()) return 0;
    receive(tun);
  }
}
