import { printVerifiedCase } from '../../cases/case-file.js'
import { listCaseFeatures } from '../../cases/features/case-features.js'
import type { FunctionNames } from '../../cases/features/reading.js'
import type { Case } from '../../core/case.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { type CaseId, mapStatements, type Plan } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { isCrashOrInternalError } from '../../execute/both-sides/reference-crash.js'
import { findFirstMismatch, type Trial } from '../../execute/both-sides/trial.js'
import { isAbsent } from '../../targets/absent.js'
import type { Learned } from './learned.js'

interface SaverOptions {
  /** Tracks the covered features. With a guidance file, they include those of earlier runs. */
  readonly learned: Learned
  readonly functions: FunctionNames
  readonly write: (name: string, text: string) => void
}

/** A run ignores its own output. Otherwise, saving into the corpus would change the cases of its shards and its resumption. */
export function isSavedBySeed({ header: { from, finding } }: Case, seed: bigint): boolean {
  return finding === undefined && from?.source !== undefined && from.seed === seed.toString()
}

/** Saves each passing mutation that has a new feature, as `corpus minimize` defines them. */
export class CaseSaver {
  count = 0

  /** The originals are not executed, so only the features of their text count as covered. */
  constructor(
    originals: readonly Plan[],
    private readonly options: SaverOptions,
  ) {
    for (const plan of originals)
      options.learned.cover(
        listCaseFeatures(plan, { records: [], explained: [] }, options.functions),
      )
  }

  see(id: CaseId, trial: Trial): void {
    const { learned, functions, write } = this.options
    const { plan, reference, subject, upstreamFrom } = trial.evidence
    if (findFirstMismatch(trial) || upstreamFrom !== undefined) return
    const { records } = isAbsent(reference.target) ? subject : reference
    const outcomes = [...records, ...subject.records].flatMap((record) => record.outcomes)
    if (outcomes.some((one) => one.kind === 'unknown' || isCrashOrInternalError(one))) return
    if (!learned.cover(listCaseFeatures(plan, { records, explained: [] }, functions))) return
    const recorded = mapStatements(plan, (one, at) => ({
      ...one,
      expect: toExpectation(records[at]?.outcomes.at(-1)),
    }))
    write(
      `mutated-${id.seed}-${id.index}`,
      printVerifiedCase({ header: { from: id }, plan: recorded }),
    )
    this.count += 1
  }
}

function toExpectation(outcome: Outcome | undefined): Statement['expect'] {
  if (outcome?.kind !== 'error') return isSuccess(outcome) ? 'ok' : undefined
  return outcome.errorClass === 'not-sent' ? undefined : outcome.errorClass
}
