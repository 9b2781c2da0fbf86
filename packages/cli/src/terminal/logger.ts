/** A peer's log as lines on stderr. */
import { type Logger, realTime } from '@quorate/peer'
import type { Output } from './output.ts'
import { safeJson } from './text.ts'

const levels = ['debug', 'info', 'warn', 'error'] as const

export function stderrLogger(output: Output, minLevel: keyof Logger): Logger {
  const at = (level: keyof Logger) => (given: object, message: string) => {
    if (levels.indexOf(level) < levels.indexOf(minLevel)) return
    const time = new Date(realTime.dateNow()).toISOString()
    const fields = Object.entries(given)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [name, value instanceof Error ? value.message : value])
    const text = fields
      .filter(([name, value]) => !(['err', 'reason'].includes(name) && message.endsWith(value)))
      .map(([name, value]) => ` ${name}=${safeJson(value)}`)
      .join('')
    output.note(
      output.isJson
        ? safeJson({ time, level, message, ...Object.fromEntries(fields) })
        : `${time} ${level} ${message}${text}`,
    )
  }
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') }
}
