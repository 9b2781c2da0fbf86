/** The entry point `quorate/metrics`. */
import '../node-version.ts'
