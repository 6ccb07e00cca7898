import { Interrupted } from '../../../core/errors.js'
import { ignoreLossOrInterrupt } from '../../../execute/both-sides/cut-short.js'
import { formatDuration } from '../../../report/numbers.js'
import { mustRunAlone } from '../../../runner/exclusive-access.js'
import type { Concurrency } from '../../../runner/loop/pipeline.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { compareResults } from './compare.js'
import type { CaseRecorder } from './record-case.js'
import { type CheckContext, type CheckedRun, runChecks } from './run-checks.js'
import type { SuiteCase } from './suite/suite-folder.js'

/** A worker's run, or null if it differs from the first one. */
type Repetition = CheckedRun | null

interface Pass<Case> {
  readonly pass: string
  /** The number of passes over the same cases that follow it. */
  readonly later?: number
  readonly workers?: Omit<Concurrency<Case, Repetition>, 'takeAlong' | 'onRunning'>
}

const ESTIMATE_CASES_MIN = 5

/** Runs each case of a recording once. Throws Interrupted after a signal, because a partial suite must not replace the stored one. */
export async function runPass<Case extends { readonly name: string }>(
  cases: readonly Case[],
  { pass, later = 0, workers }: Pass<Case>,
  { signal, tell, nowMs }: CheckContext,
  run: (one: Case, hasDiffered: boolean) => Promise<void>,
): Promise<void> {
  const startedMs = nowMs()
  const announce = (one: Case): void => {
    const at = cases.indexOf(one)
    const leftMs = ((nowMs() - startedMs) / at) * (cases.length * (later + 1) - at)
    const estimate = at < ESTIMATE_CASES_MIN ? '' : `, about ${formatDuration(leftMs)} left`
    tell?.(`${pass}, case ${at + 1} of ${cases.length}: ${one.name}${estimate}`)
  }
  const source = cases.values()
  const end = await runPipeline<Case, Repetition>({
    source,
    signal,
    concurrency: workers && {
      ...workers,
      takeAlong: () => source.next().value,
      onRunning: ([first]) => first && announce(first),
    },
    run: (one, executed) => {
      announce(one)
      return run(one, executed === null)
    },
  })
  if (end.kind === 'interrupted') throw new Interrupted()
}

type RepeatedCase = Pick<SuiteCase, 'plan' | 'lake' | 'repeat'> & {
  readonly recorder: CaseRecorder
}

/**
 * Repeats the cases without failures side by side. Only a run that equals the first one is recorded,
 * so a suite never has a result that needs other cases beside it.
 */
export function repeatOnWorkers<Case extends RepeatedCase>(
  run: number,
  context: CheckContext,
): Pass<Case>['workers'] {
  const { workers } = context
  return (
    workers && {
      workers,
      mayShare: ({ plan, lake, repeat, recorder }) =>
        recorder.runs.length === run - 1 &&
        !(lake || repeat || mustRunAlone(plan)) &&
        recorder
          .combine()
          .values()
          .every(({ status }) => status === 'pass'),
      execute: ({ plan, recorder }, sides) =>
        ignoreLossOrInterrupt(async () => {
          const done = await runChecks(plan, { ...context, sides })
          const isClean = done.results.values().every(({ failure }) => !failure)
          return isClean && compareResults(recorder.combine(), done.results).length === 0
            ? done
            : null
        }),
      isPassing: (done) => done !== null,
      reportPassing: ({ recorder }, done) => done && recorder.addDetermined(done),
    }
  )
}
