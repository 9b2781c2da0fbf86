/** The entry point `quorate/dashboard`. */
import '../node-version.ts'
