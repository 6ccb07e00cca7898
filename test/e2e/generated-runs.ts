import { join } from 'node:path'
import { expect } from 'vitest'
import { readRun } from '../../src/report/render.js'
import { type Ended, goldeneye, type Place } from './cli.js'

/**
 * Runs a command with generated cases on a healthy subject, and expects it to pass. Any such case can
 * meet a bug of DuckDB, so findings that are attributed upstream are allowed, and no others.
 */
export async function expectHealthyRun(
  place: Place,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<Ended> {
  const ended = await goldeneye(place, args, env)
  const output = ended.stdout + ended.stderr
  expect(ended.code, output).toBe(0)
  const out = args.includes('--out') ? args[args.indexOf('--out') + 1] : undefined
  const { findings } = readRun(join(place.folder, out ?? 'reports', 'latest'))
  expect(
    findings.filter(({ blame, cause }) => cause === undefined && blame !== 'upstream'),
    output,
  ).toEqual([])
  return ended
}
