import { stripVTControlCharacters } from 'node:util'
import { parseJsonObject } from './entries.js'

/** From docker compose and `kubectl logs --prefix`: `db-1  | `, `[pod/db-0/postgres] `. */
const SERVICE = /^(?:[\w.-]+ +\| ?|\[pod\/\S+\] )/
/** From `--timestamps`. A CRI log file adds the stream, and P if the next line continues this one. */
const TIMESTAMP =
  /^\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:\d\d)(?: std(?:out|err) ([FP]))?(?: |$)/

const SAMPLE_LINES = 200

interface ContainerLine {
  readonly text: string
  readonly isPartial: boolean
  readonly service?: string
}

/** Whether a container runtime has wrapped at least half of the first lines. */
export function isContainerLog(head: string): boolean {
  const lines = head.split('\n', SAMPLE_LINES).filter((line) => line.trim() !== '')
  return lines.filter((line) => unwrapLine(line).text !== line).length * 2 >= lines.length
}

/**
 * Removes what a container runtime has added to each line. Entries keep their line numbers. With `onForeign`, the lines of
 * services that write no PostgreSQL log are removed, because they may appear in the middle of an entry.
 */
export function unwrapContainerLog(log: string, onForeign?: (line: number) => void): string {
  const all = log.split('\n').map(unwrapLine)
  const servers = new Set(
    all.filter(({ text }) => /\p{Lu}: {2}/u.test(text)).map(({ service }) => service),
  )
  const lines: string[] = []
  let parts: string[] = []
  let joined = 0
  for (const [index, { text, isPartial, service }] of all.entries()) {
    if (onForeign && service && servers.size > 0 && !servers.has(service)) {
      onForeign(index + 1)
      joined += 1
      continue
    }
    parts.push(text)
    if (isPartial) continue
    const line = parts.join('')
    // Empty lines make up for joined and removed ones, but not inside an entry.
    for (; joined > 0 && !/^\s/.test(line); joined -= 1) lines.push('')
    lines.push(line)
    joined += parts.length - 1
    parts = []
  }
  return [...lines, ...(parts.length > 0 ? [parts.join('')] : [])].join('\n')
}

/** The length of a log up to the end of its last line that the runtime did not split. */
export function findEndOfWholeLines(log: string): number {
  let end = log.length
  while (end > 1) {
    const start = log.lastIndexOf('\n', end - 2) + 1
    if (!unwrapLine(log.slice(start, end)).isPartial) break
    end = start
  }
  return end
}

function unwrapLine(line: string): ContainerLine {
  // Docker's json-file driver.
  const log = line.startsWith('{"log"') ? parseJsonObject(line)?.log : undefined
  if (typeof log === 'string')
    return { text: log.replace(/\r?\n$/, ''), isPartial: !log.endsWith('\n') }
  const plain = line.startsWith('\x1b') ? stripVTControlCharacters(line) : line
  const rest = plain.replace(SERVICE, '')
  const [stamp = '', tag] = TIMESTAMP.exec(rest) ?? []
  return {
    text: rest.slice(stamp.length),
    isPartial: tag === 'P',
    service: SERVICE.exec(plain)?.[0].split(' ')[0],
  }
}
