import { join } from 'node:path'
import { expect } from 'vitest'
import { type ReplayOptions, replayInputs } from '../../src/commands/replay/replay.js'
import type { RunSummary } from '../../src/report/summary.js'
import type { Place } from './cli.js'

/** Replays a small file or folder as if it were large, with two steps in each window, and asserts the exit code. */
export async function replayStreamed(
  place: Place,
  path: string,
  flags: ReplayOptions,
  code: number,
) {
  const out = join(place.folder, 'streamed')
  const options = { out, reporter: 'json', quiet: true, reduceBudget: '0s', ...flags }
  const outcome = await replayInputs([join(place.folder, path)], options, {
    fromBytes: 0,
    windowSteps: 2,
  })
  const titles = outcome.report?.summary.findings.map(({ mismatch }) => mismatch.summary)
  expect(outcome.exitCode, `streamed: ${outcome.report?.summary.conclusion} ${titles}`).toBe(code)
  return outcome.report?.summary as RunSummary
}
