/*
 * A preloaded library that fails calls of the C library on the files below FAILING_FOLDER. It reaches
 * LevelDB's threads as well as Node's. The program steers it through the file FAILING_PLAN.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

/* The wrappers below take untyped pointers, so they cannot share a file with stdio.h. */
int fileno(void *);
int snprintf(char *, size_t, const char *, ...);

/* Calls of `kind` are counted in `seen`. Those from `first` to `last` fail with `error`. */
static struct { int seen, first, last, error; char kind[16]; } *plan;
static const char *folder;

__attribute__((constructor)) static void start(void) {
  folder = getenv("FAILING_FOLDER");
  int fd = syscall(SYS_openat, AT_FDCWD, getenv("FAILING_PLAN"), O_RDWR | O_CLOEXEC);
  plan = mmap(NULL, sizeof *plan, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  unsetenv("LD_PRELOAD");
}

static int is_planned(const char *kind) {
  return plan != NULL && (strcmp(plan->kind, kind) == 0 || strcmp(plan->kind, "any") == 0);
}

static int at_path(const char *kind, const char *path) {
  if (!is_planned(kind) || strncmp(path, folder, strlen(folder)) != 0) return 0;
  /* A slow table lets writes overlap a compaction on any machine. */
  if (strcmp(kind, "sync") == 0 && strstr(path, ".ldb")) usleep(5000);
  int number = __atomic_add_fetch(&plan->seen, 1, __ATOMIC_SEQ_CST);
  if (number < plan->first || number > plan->last) return 0;
  errno = plan->error;
  return 1;
}

static int at_fd(const char *kind, int fd) {
  if (!is_planned(kind)) return 0;
  char name[32], path[4096] = {0};
  snprintf(name, sizeof name, "/proc/self/fd/%d", fd);
  return readlink(name, path, sizeof path - 1) > 0 && at_path(kind, path);
}

#define WRAP(type, name, parameters, arguments, fails, failure) \
  type failing_##name parameters __asm__(#name);                \
  type failing_##name parameters {                              \
    static type(*real) parameters;                              \
    if (real == NULL) real = dlsym(RTLD_NEXT, #name);           \
    return (fails) ? (failure) : real arguments;                \
  }

WRAP(int, fsync, (int f), (f), at_fd("sync", f), -1)
WRAP(int, fdatasync, (int f), (f), at_fd("sync", f), -1)
WRAP(long, write, (int f, void *b, long n), (f, b, n), at_fd("write", f), -1)
WRAP(long, pwrite64, (int f, void *b, long n, long o), (f, b, n, o), at_fd("write", f), -1)
WRAP(long, fwrite_unlocked, (void *b, long s, long n, void *f), (b, s, n, f),
     at_fd("write", fileno(f)), real(b, s, n / 2, f))
WRAP(int, fflush_unlocked, (void *f), (f), at_fd("write", fileno(f)), -1)
WRAP(long, read, (int f, void *b, long n), (f, b, n), at_fd("read", f), -1)
WRAP(long, pread64, (int f, void *b, long n, long o), (f, b, n, o), at_fd("read", f), -1)
WRAP(long, fread_unlocked, (void *b, long s, long n, void *f), (b, s, n, f),
     at_fd("read", fileno(f)), 0)
WRAP(int, open64, (char *p, int f, int m), (p, f, m), at_path("open", p), -1)
WRAP(void *, fopen64, (char *p, char *m), (p, m), at_path("open", p), NULL)
WRAP(void *, mmap64, (void *a, long n, int p, int l, int f, long o), (a, n, p, l, f, o),
     f >= 0 && at_fd("open", f), MAP_FAILED)
WRAP(int, fclose, (void *f), (f), at_fd("close", fileno(f)), (real(f), -1))
WRAP(int, rename, (char *p, char *q), (p, q), at_path("name", p), -1)
WRAP(int, link, (char *p, char *q), (p, q), at_path("name", p), -1)
WRAP(int, unlink, (char *p), (p), at_path("name", p), -1)
WRAP(int, mkdir, (char *p, int m), (p, m), at_path("name", p), -1)
WRAP(int, access, (char *p, int m), (p, m), at_path("list", p), -1)
WRAP(void *, opendir, (char *p), (p), at_path("list", p), NULL)
WRAP(int, scandir64, (char *p, void *l, void *f, void *c), (p, l, f, c), at_path("list", p), -1)
