/**
 * Keeps the tests' peers on loopback from counting as deployed, wherever the tests run and whichever
 * variables they set. A test of a deployed peer sets its own `NODE_ENV`.
 */
process.env.NODE_ENV = 'development'
