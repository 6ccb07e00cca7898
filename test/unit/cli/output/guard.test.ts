import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { renderLiveBlock } from '../../../../src/report/console/block.js'
import { formatFinalSummary } from '../../../../src/report/console/final.js'
import { formatEventLine } from '../../../../src/report/console/logfmt.js'
import { LiveState } from '../../../../src/report/console/state.js'
import type { EventBody } from '../../../../src/report/events.js'
import { formatUntriaged } from '../../../../src/report/format.js'
import { summarizeRun } from '../../../../src/report/summary.js'
import { escapeForTerminal } from '../../../../src/report/terminal/guard.js'
import { numbered, syntheticRun } from '../../report/synthetic-run.js'

afterEach(() => void vi.unstubAllEnvs())

const CONTROL = /[^\P{Cc}\n]|[\u202a-\u202e\u2066-\u2069]/u
/** Arbitrary text mixed with terminal escape sequences and GitHub workflow commands. */
const hostile = fc
  .array(
    fc.oneof(
      fc.string({ unit: 'binary' }),
      fc.constantFrom(
        '\u001b[2J',
        '\u001b[35m',
        '\u009b5A',
        '\u0007',
        '\r',
        '\n::error::x',
        '##[error]x',
        '\n  ::set-env name=PATH::/tmp',
      ),
    ),
    { minLength: 1, maxLength: 6 },
  )
  .map((parts) => parts.join(''))

test('escapes every control character except line feed', async () => {
  await fc.assert(
    fc.property(hostile, (text) => {
      expect(escapeForTerminal(text)).not.toMatch(CONTROL)
    }),
  )
  expect(escapeForTerminal('a\tb\u001b[31m\n')).toBe('a    b\\u001b[31m\n')
})

test('keeps only the color and cursor sequences that goldeneye uses', () => {
  const own = '\u001b[35mx\u001b[39m\u001b[3A\u001b[0J\r\u001b[2K'
  expect(escapeForTerminal(own, 'colours')).toBe(own)
  expect(escapeForTerminal('\u001b[31m\u001b[3A\r', 'colours')).toBe('\\u001b[31m\\u001b[3A\\u000d')
})

test('neutralizes workflow commands in untrusted text in GitHub Actions', async () => {
  expect(escapeForTerminal('::error::x')).toBe('::error::x')
  vi.stubEnv('GITHUB_ACTIONS', 'true')
  await fc.assert(
    fc.property(hostile, (text) => {
      expect(escapeForTerminal(text)).not.toMatch(/^\s*::|##\[/m)
    }),
  )
  expect(escapeForTerminal('::error::x', 'commands')).toBe('::error::x')
})

/** Appends text to every event field that comes from a server, a file or a user. */
function withText(value: unknown, text: string, key = ''): unknown {
  if (typeof value === 'string') return FREE.has(key) ? `${value}${text}` : value
  if (Array.isArray(value)) return value.map((one) => withText(one, text, key))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, withText(one, text, name)]),
  )
}

const FREE = new Set(
  'name version address nodes workload workloads summary reference subject statement detail because what target reason text session observed attribution mended instead'.split(
    ' ',
  ),
)

test('console lines contain no control characters, whatever the events contain', async () => {
  await fc.assert(
    fc.property(hostile, fc.integer({ min: 1, max: 60 }), (text, length) => {
      const whole = syntheticRun().map(({ v: _v, seq: _seq, t: _t, ...body }) => body as EventBody)
      const events = numbered(
        whole.slice(0, length).map((body) => withText(body, text) as EventBody),
      )
      const summary = summarizeRun(events)
      const state = new LiveState()
      for (const event of events) state.add(event)
      const lines = [
        ...formatFinalSummary(summary, { color: false, folder: 'reports/a' }),
        ...renderLiveBlock(state, { elapsedMs: 1000, columns: 100, color: false }),
        ...events.flatMap((event) => formatEventLine(event) ?? []),
        ...formatUntriaged(summary),
      ]
      expect(lines.filter((line) => /\p{Cc}/u.test(line))).toEqual([])
    }),
    { numRuns: 40 },
  )
})
