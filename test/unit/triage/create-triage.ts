import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { statementsOf } from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import type { Oracle } from '../../../src/core/verdict.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { getFindingGroup } from '../../../src/report/display-group.js'
import { duckdbGrammar } from '../../../src/targets/duckdb/grammar.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { describeStepsForReport } from '../../../src/triage/explain/steps-shown.js'
import { triageCase } from '../../../src/triage/whole-case.js'
import { type Lie, lyingTarget } from '../runner/lying-target.js'
import type { twoDuckDBs } from '../runner/two-duckdbs.js'
import { FROM, Recorded } from './recorded.js'

/** Returns a function that triages a case and returns the minimal cases and the number of causes. */
export function createTriage(two: ReturnType<typeof twoDuckDBs>) {
  return async (
    text: string,
    lie: Lie,
    honest: Target = two.honest,
    oracles: readonly Oracle[] = [differential],
    known = new KnownDifferences([]),
  ) => {
    const sides = { reference: two.reference, subject: lyingTarget(honest, lie), profile: duckdb }
    const options = {
      settings: two.settings,
      oracles,
      known,
      // The clock is frozen, so that no reduction ends early.
      confirm: 1,
      reduceBudgetMs: 1,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
      grammar: duckdbGrammar,
    }
    const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, options.oracles, two.settings)
    const record = new Recorded()
    await triageCase(trial, FROM, { sides, options, record })
    const cases = record.findings.map((one) => statementsOf(one.case.plan).map(({ sql }) => sql))
    return {
      cases: cases.map((texts) => texts.join('; ')),
      deliveries: record.findings.map((one) => statementsOf(one.case.plan).at(-1)?.delivery),
      causes: new Set(record.findings.map(({ id }) => id)).size,
      groups: new Set(
        record.findings.map(({ mismatch, write, trial, attribution }) =>
          getFindingGroup({
            mismatch,
            write,
            steps: describeStepsForReport(trial.evidence),
            diagnosis: attribution?.diagnosis,
          }),
        ),
      ).size,
      diagnoses: record.findings.map(({ attribution }) => attribution?.diagnosis),
      rewritten: record.findings.map(({ attribution }) => attribution?.rewritten),
      seen: record.untriaged,
      doubts: record.doubts,
      explained: record.explained,
      writes: record.findings.map(({ write }) => write && `${write.table}: ${write.summary}`),
      ways: new Set(record.known.map(({ shows }) => shows)).size,
      accepted: [...new Set(record.known.map(({ known }) => known.name))],
    }
  }
}
