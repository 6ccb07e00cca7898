import type {
  ReferenceAnswer,
  ReferenceAnswers,
  ResultDeterminacy,
} from '../../cases/export/shared.js'
import { determinedBy } from '../../compare/determined/determine.js'
import type { Determined } from '../../compare/determined/determined.js'
import type { Evidence } from '../../core/history.js'
import type { Outcome } from '../../core/outcome.js'
import type { UnstableFunctions } from '../../core/profile.js'
import type { Statement } from '../../core/statement.js'
import { splitStatements } from '../../sql/split.js'

/** Returns the reference's results for an export, each with how far its query determines it. */
export function collectReferenceResults(
  { plan, reference }: Pick<Evidence, 'plan' | 'reference'>,
  functions?: UnstableFunctions,
): ReferenceAnswers {
  return plan.steps.map((step, index) => {
    if (step.kind !== 'statement') return []
    const outcomes = reference.records[index]?.outcomes ?? []
    return describeResults(step.statement, outcomes, functions)
  })
}

function describeResults(
  statement: Statement,
  outcomes: readonly Outcome[],
  functions: UnstableFunctions | undefined,
): readonly ReferenceAnswer[] {
  const slices = splitStatements(statement.sql)
  return outcomes.map((outcome, at) => {
    const sql = slices.length > 1 ? (slices[at]?.text ?? '') : statement.sql
    return {
      outcome,
      sureness: classifyDeterminacy(determinedBy({ ...statement, sql }, outcome, functions)),
    }
  })
}

function classifyDeterminacy({
  rows,
  because,
  columns = [],
  ties,
  ignored = [],
}: Determined): ResultDeterminacy {
  const loose = columns.find(({ rule }) => rule !== 'exact')
  if (loose) return { kind: 'unsure', why: ignored.at(-1)?.because ?? because }
  switch (rows) {
    case 'ordered':
      return { kind: 'ordered' }
    case 'bag':
      return { kind: 'bag' }
    case 'ties':
      if (ignored.length === 0) return { kind: 'ordered' }
      if (!ties?.cut.first && !ties?.cut.last) return { kind: 'bag' }
      return { kind: 'unsure', why: ignored.at(-1)?.because ?? because }
    default:
      return { kind: 'unsure', why: because }
  }
}
