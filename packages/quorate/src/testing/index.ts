/** The entry point `quorate/testing`. */
import '../node-version.ts'
