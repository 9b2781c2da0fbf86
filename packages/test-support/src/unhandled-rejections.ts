/**
 * Makes an unhandled rejection fail the running test. It would end an application's process, but
 * mocha only passes it on to other listeners. `.mocharc.cjs` loads this file for every run.
 */
process.on('unhandledRejection', (reason) => {
  throw reason
})
