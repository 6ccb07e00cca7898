import { setFlagsFromString } from 'node:v8'
import { describe, expect, onTestFinished, test } from 'vitest'
import { UsageError } from '../../../src/core/errors.js'
import {
  buildText,
  drawShapes,
  LONG_SQL,
  LONG_TOKENS,
  LONG_VALUES,
  type Shape,
} from './long-texts.js'
import {
  ANONYMIZER,
  IMPORTERS,
  MUTANT_REWRITES,
  type Scanner,
  SQL_SCANNERS,
  VALUE_SCANNERS,
} from './scanners.js'

const LENGTH = 16_000
/** Any scanner that reads the text faster passes, so most are not compared at all. */
const CHEAP_MS = 40
const SHORT_LENGTH = 1_000
const SHORT_COUNT = 4
/** A character costs the same in both lengths if the cost is linear, and over ten times as much if it is quadratic. */
const COST_RATIO_MAX = 5
const TRIES = 6

/** Measures this thread's CPU time, without other processes, the compiler and most of the garbage collector. */
async function measureMs(scan: Scanner, texts: readonly string[]): Promise<number> {
  const before = process.threadCpuUsage()
  for (const text of texts)
    try {
      await scan(text)
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
    }
  const { user, system } = process.threadCpuUsage(before)
  return (user + system) / 1000
}

/**
 * A linear scanner fails only if each try of a long text is slowed fivefold, and the short texts right after
 * it never are. No two texts are equal, because results are cached.
 */
async function isLinear(scan: Scanner, shape: Shape): Promise<boolean> {
  const [, unit, , closer = ''] = shape
  const build = (length: number, serial: number): string =>
    buildText(shape, length + serial * (unit + closer).length)
  for (let attempt = 0; attempt < TRIES; attempt += 1) {
    const long = build(LENGTH, attempt)
    const longMs = await measureMs(scan, [long])
    if (longMs < CHEAP_MS) return true
    const short = Array.from({ length: SHORT_COUNT }, (_, at) =>
      build(SHORT_LENGTH, attempt * SHORT_COUNT + at),
    )
    const linearMs = ((await measureMs(scan, short)) * long.length) / short.join('').length
    if (longMs < linearMs * COST_RATIO_MAX) return true
  }
  return false
}

type Check = (scan: Scanner, shape: Shape) => Promise<boolean>

async function listFailures(
  scanners: Readonly<Record<string, Scanner>>,
  shapes: readonly Shape[],
  check: Check,
): Promise<readonly string[]> {
  const failures: string[] = []
  for (const shape of shapes)
    for (const [name, scan] of Object.entries(scanners)) {
      const failure = await check(scan, shape).then(
        (passes) => (passes ? undefined : 'quadratic'),
        (error: Error) => error.stack,
      )
      if (failure) failures.push(`${name} on ${JSON.stringify(shape)}: ${failure}`)
    }
  return failures
}

/** A pattern that uses stack for each character throws at about 8 million. */
async function readsLongToken(scan: Scanner, shape: Shape): Promise<boolean> {
  await measureMs(scan, [buildText(shape, 9_000_000)])
  return true
}

const RANDOM = await drawShapes(10)

test('the check rejects a quadratic scanner, and accepts an expensive linear one', {
  tags: 'slow',
}, async () => {
  const read = (times: number, text: string): number => {
    let sum = 0
    for (let left = times; left > 0; left -= 1)
      for (let at = 0; at < text.length; at += 1) sum = (sum * 31 + text.charCodeAt(at)) | 0
    return sum
  }
  const scanners: Readonly<Record<string, Scanner>> = {
    quadratic: (text) => read(text.length, text),
    linear: (text) => read(10_000, text),
  }
  const failures = await listFailures(scanners, [['', 'a']], isLinear)
  expect(failures).toEqual(['quadratic on ["","a"]: quadratic'])
})

describe('cost grows linearly, and the stack does not overflow,', () => {
  test('in the scanners of SQL', async () => {
    expect(await listFailures(SQL_SCANNERS, [...LONG_SQL, ...RANDOM], isLinear)).toEqual([])
  })

  test('in the readers of values and messages', async () => {
    expect(await listFailures(VALUE_SCANNERS, [...LONG_VALUES, ...RANDOM], isLinear)).toEqual([])
  })

  test('in the anonymizer', { tags: 'slow' }, async () => {
    expect(await listFailures(ANONYMIZER, [...LONG_VALUES, ...RANDOM], isLinear)).toEqual([])
  })

  test('in the mutants', { tags: 'slow' }, async () => {
    expect(await listFailures(MUTANT_REWRITES, [...LONG_SQL, ...RANDOM], isLinear)).toEqual([])
  })

  test('in the importers', { tags: 'slow' }, async () => {
    expect(await listFailures(IMPORTERS, [...LONG_SQL, ...RANDOM], isLinear)).toEqual([])
  })
})

test.each([
  ['scanners of SQL', SQL_SCANNERS, LONG_TOKENS],
  ['readers of values and messages', VALUE_SCANNERS, LONG_TOKENS],
  ['importers', IMPORTERS, LONG_TOKENS.slice(0, 1)],
])('the %s read a token of 9 million characters', { tags: 'slow' }, async (_, scanners, shapes) => {
  // V8 does this by itself in a process that has compiled many patterns.
  setFlagsFromString('--no-regexp-optimization')
  onTestFinished(() => setFlagsFromString('--regexp-optimization'))
  expect(await listFailures(scanners, shapes, readsLongToken)).toEqual([])
})
