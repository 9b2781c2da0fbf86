/** Writes the commands that a remedy advises, so that they run as printed in a POSIX shell. */
import type { Command } from 'commander'
import { safeLine } from './text.ts'

/** Returns the command that applies `flag` to the queue or schedule with this name. */
export type CommandLine = (kind: 'queues' | 'schedules', name: string, flag: string) => string

/** Call it before `program` parses its arguments. The commands repeat its flags for the cluster. */
export function commandLineOf(program: Command, env = process.env): CommandLine {
  const shared: string[] = []
  for (const option of program.options) {
    if (['json', 'verbose'].includes(option.name())) continue
    // A variable has another event. The flags name a secret only by its file.
    program.on(`option:${option.name()}`, (value?: string) => {
      shared.push(`--${option.name()}`, ...(option.required ? [value ?? ''] : []))
    })
  }
  // npm finds a project's own programs, which a shell does not.
  const start = env.npm_command === undefined ? 'quorate' : 'npx quorate'
  return (kind, name, flag) => {
    const words = name.startsWith('-') ? [flag, ...shared, '--', name] : [name, flag, ...shared]
    return [start, kind, ...words.map(quoted)].join(' ')
  }
}

function quoted(word: string): string {
  if (/^[\w./:-]+$/.test(word)) return word
  if (safeLine(word) === word) return `'${word.replaceAll("'", `'\\''`)}'`
  // The terminal must not get a control character, so the shell makes it from its bytes.
  return `$'${Buffer.from(word).toString('hex').replace(/../g, '\\x$&')}'`
}
