import { describe, expect, test } from 'vitest'
import { UsageError } from '../../../src/core/errors.js'
import {
  buildText,
  drawShapes,
  LONG_SQL,
  LONG_TOKENS,
  LONG_VALUES,
  type Shape,
} from './long-texts.js'
import { IMPORTERS, type Scanner, SQL_SCANNERS, VALUE_SCANNERS } from './scanners.js'

/** A text that is 16 times as long costs 16 times as much if the cost is linear, and 256 times if it is quadratic. */
const GROWTH = 16
const COST_RATIO_MAX = 80
/** Shorter times are noise, and count as this. */
const FLOOR_MS = 0.5
const LENGTH = 16_000
const TRIES = 6

/** Measures CPU time, to which the load of the machine does not add. */
async function measureMs(scan: Scanner, text: string): Promise<number> {
  const before = process.cpuUsage()
  try {
    await scan(text)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
  }
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

/** One try with a low ratio proves linear cost. Each try has a different text, because results are cached. */
async function isLinear(scan: Scanner, shape: Shape): Promise<boolean> {
  for (let attempt = 0; attempt < TRIES; attempt += 1) {
    const size = LENGTH + attempt * 50 * GROWTH
    const short = await measureMs(scan, buildText(shape, size / GROWTH))
    const long = await measureMs(scan, buildText(shape, size))
    if (long < Math.max(short, FLOOR_MS) * COST_RATIO_MAX) return true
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
  await measureMs(scan, buildText(shape, 9_000_000))
  return true
}

const RANDOM = await drawShapes(10)

describe('cost grows linearly, and the stack does not overflow,', () => {
  test('in the scanners of SQL', async () => {
    expect(await listFailures(SQL_SCANNERS, [...LONG_SQL, ...RANDOM], isLinear)).toEqual([])
  })

  test('in the readers of values and messages', async () => {
    expect(await listFailures(VALUE_SCANNERS, [...LONG_VALUES, ...RANDOM], isLinear)).toEqual([])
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
  expect(await listFailures(scanners, shapes, readsLongToken)).toEqual([])
})
