#!/usr/bin/env node
/** The entry point of the `quorate` command. */
import '../node-version.ts'
import { run } from './program.ts'

// Exit explicitly, because a peer that has no quorum takes seconds to close its sockets.
process.exit(await run(process.argv.slice(2)))
