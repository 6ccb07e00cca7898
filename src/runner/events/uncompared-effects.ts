import { ownsAnyRow } from '../../compare/combination-owners.js'
import { compareWithReference } from '../../compare/state-mismatch.js'
import { comparisonAt } from '../../compare/unrepeated.js'
import { type CombinationLabel, findOwnerNumber } from '../../core/combination.js'
import type { Evidence } from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import { statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { toRowsKey } from '../../core/state.js'
import { listGaps, type Verdict } from '../../core/verdict.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { placedTokens } from '../../sql/query-tokens.js'
import { splitStatements } from '../../sql/split.js'
import { mayChangeRows } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'

// A combination has passed only if the result or state that shows its effect was compared.

interface JudgedStep {
  readonly stepIndex: number
  readonly verdict: Verdict
  readonly profile: Profile
}

/**
 * A combination sends a query only to show an effect, so it needs every column of the result compared,
 * unless the query says itself which part matters.
 */
export function isQueryInGap(
  evidence: Evidence,
  { stepIndex, verdict, profile }: JudgedStep,
): boolean {
  const { sql = '', compare } = statementAt(evidence.plan, stepIndex) ?? {}
  if (compare || statementKind(sql) !== 'SELECT') return false
  const place = { stepIndex, answer: 0, answers: 1 }
  const { varying = [] } = comparisonAt(evidence, place, profile).varying ?? {}
  return listGaps(verdict).some(
    ({ reason, extent, column }) =>
      reason === 'nondeterministic' &&
      extent !== 'cell' &&
      !varying.some(({ index }) => index === column),
  )
}

/** Lists the combinations that own an object, or rows of one, in which something varies and is not compared at all. */
export function listOwnersOfUncomparedState(
  evidence: Evidence,
  all: readonly CombinationLabel[],
): readonly CombinationLabel[] {
  const { left, varying = [] } = compareWithReference(evidence) ?? {}
  const { objects = [], columns } = evidence.unrepeated ?? {}
  const isCompared = (key: string): boolean => {
    const compared = varying.find((one) => toRowsKey(one.key) === toRowsKey(key))?.varying
    return (
      compared !== undefined && (columns?.get(key) ?? []).every((one) => compared.includes(one))
    )
  }
  return objects
    .filter((key) => !isCompared(key))
    .flatMap((key) => {
      const rows = left?.tables?.get(toRowsKey(key))
      const owner = findOwnerNumber(key)
      return all.filter((one) =>
        owner === undefined ? rows && ownsAnyRow(one, rows) : one.number === owner,
      )
    })
}

/**
 * Without the final state, only queries show an effect. So a later query must name each table of a
 * combination's last write, and nothing shows a comment.
 */
export function isEffectUnread({ plan, reference }: Evidence, steps: readonly number[]): boolean {
  const listTexts = (at: number): readonly string[] =>
    splitStatements(statementAt(plan, at)?.sql ?? '').map(({ text }) => text)
  const listWritten = (at: number): readonly string[] =>
    listTexts(at)
      .filter((text) => mayChangeRows(statementKind(text)))
      .flatMap((text) => readTarget(text)?.name ?? [])
  const succeeded = steps.filter((at) => reference.records[at]?.outcomes.every(isSuccess))
  const isComment = (text: string): boolean => statementKind(text).startsWith('COMMENT')
  if (succeeded.flatMap(listTexts).some(isComment)) return true
  const last = succeeded.findLast((at) => listWritten(at).length > 0)
  if (last === undefined) return false
  const read = new Set(
    [...plan.steps.keys()]
      .slice(last + 1)
      .flatMap(listTexts)
      .filter((text) => statementKind(text) === 'SELECT')
      .flatMap((text) => placedTokens(text))
      .map(({ text }) => normalizeIdentifier(text)),
  )
  return listWritten(last).some((table) => !read.has(table))
}
