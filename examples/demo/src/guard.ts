/** Ends a paused worker if the demo is killed, because a paused process cannot notice that itself. */
function endWorker(): void {
  try {
    process.kill(Number(process.argv[2]), 'SIGKILL')
  } catch {
    // The worker has ended already.
  }
}

if (process.connected) process.on('disconnect', endWorker)
else endWorker()
