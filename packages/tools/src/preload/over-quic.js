/** Mocha loads this first to run tests over QUIC. Windows has no `NAME=value command` syntax. */
process.env.QUORATE_TRANSPORT = 'quic'
