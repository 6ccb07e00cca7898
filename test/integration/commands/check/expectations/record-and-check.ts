import { differential } from '../../../../../oracles/differential/differential.js'
import { state } from '../../../../../oracles/state/state.js'
import {
  judgeRecordedCase,
  runOnSubject,
} from '../../../../../src/commands/check/expectations/check-case.js'
import { formatCheckId } from '../../../../../src/commands/check/expectations/check-result.js'
import { isRegression } from '../../../../../src/commands/check/expectations/compare.js'
import { Instability } from '../../../../../src/commands/check/expectations/instability.js'
import { CaseRecorder } from '../../../../../src/commands/check/expectations/record-case.js'
import {
  type CheckContext,
  observeCase,
} from '../../../../../src/commands/check/expectations/run-checks.js'
import type { Plan } from '../../../../../src/core/plan.js'
import type { Target } from '../../../../../src/core/target.js'
import { Ledger } from '../../../../../src/execute/both-sides/ledger.js'
import { balanceLedger } from '../../../../../src/report/decide.js'
import type { EventBody } from '../../../../../src/report/events.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import type { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'

type TwoDuckDBs = ReturnType<typeof twoDuckDBs>

export function createContext({ reference, settings }: TwoDuckDBs, subject: Target): CheckContext {
  return {
    sides: { reference, subject, profile: duckdb },
    settings,
    oracles: [differential, state],
    signal: new AbortController().signal,
    perturbed: async () => [],
    nowMs: () => 0,
    reduceBudgetMs: 0,
  }
}

/** Records a case on one server and checks it on another. Returns the changes, and what the ledger says. */
export async function recordAndCheck(
  two: TwoDuckDBs,
  plan: Plan,
  [before, now]: readonly [Target, Target],
) {
  const recording = await new CaseRecorder(plan, createContext(two, before)).finishForSuite()
  const expected = { plan, ...recording, instability: Instability.of(recording.expectations) }
  const events: EventBody[] = []
  const ledger = new Ledger((event) => events.push(event))
  const from = { workload: 'case', seed: '1', index: 0 }
  const context = observeCase({ ...createContext(two, now), ledger }, from)
  const first = await runOnSubject(expected, context)
  const { changes } = await judgeRecordedCase(first, expected, context)
  return {
    fails: changes.some(isRegression) || balanceLedger(events).unexcused.length > 0,
    changes: changes.map((one) => `${one.kind} ${formatCheckId(one)}`),
    excuses: events.flatMap((one) =>
      one.type === 'mismatch-excused' ? `${one.reason} ${one.evidence}` : [],
    ),
  }
}

/** Returns a function that says whether its current call, counted from 1, is selected. */
export function atCalls(isSelected: (count: number) => boolean): () => boolean {
  let count = 0
  return () => isSelected(++count)
}
