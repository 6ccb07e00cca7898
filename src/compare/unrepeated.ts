import { buildGap, type Gap } from '../core/gap.js'
import {
  type Evidence,
  type History,
  NO_CHOICES,
  type Unrepeated,
  type UnrepeatedAnswer,
} from '../core/history.js'
import type { Outcome, Rows } from '../core/outcome.js'
import type { Plan } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import { ALL_VOLATILE } from '../core/replicas.js'
import { toRowsKey } from '../core/state.js'
import type { ColumnRule } from '../core/statement.js'
import { splitStatements } from '../sql/split.js'
import { compareOutcomes } from './compare-outcomes.js'
import { AS_BAG, determineAfterAsking, determinedBy } from './determined/determine.js'
import type { Determined } from './determined/determined.js'
import { listComparableStates } from './state-mismatch.js'
import { compareColumns, PAIRING, ROW_COUNT } from './table-columns.js'
import { nameWaiver } from './varying/invariants.js'
import { findResultViolations, findVaryingColumns } from './varying/results.js'
import { type ReferenceRuns, Waivers } from './varying/waivers.js'

/**
 * Identifies one result of a step. `answers` is the step's number of results, since its text may
 * hold several statements.
 */
export interface AnswerPlace {
  readonly stepIndex: number
  readonly answer: number
  readonly answers: number
}

/**
 * Returns the strictest comparison that the workload, the statement and the reference's result
 * allow, excluding whatever proved nondeterministic.
 */
export function comparisonAt(
  evidence: Pick<Evidence, 'plan' | 'reference'> & Partial<Evidence>,
  place: AnswerPlace,
  { unstable, movesSessions }: Profile,
): Determined {
  const { plan, reference, unrepeated, concurrent } = evidence
  const step = plan.steps[place.stepIndex]
  if (step?.kind !== 'statement') return AS_BAG
  const { outcomes, allowed, isOrderSettled } = reference.records[place.stepIndex] ?? {}
  const outcome = outcomes?.[place.answer]
  const { sql } = step.statement
  // In a multi-statement text, use only the statement that produced this result.
  const own = place.answers > 1 ? (splitStatements(sql)[place.answer]?.text ?? sql) : sql
  if (movesSessions && READS_SEARCH_PATH.test(own))
    return { rows: 'columns', because: 'the profile says that the search path may change' }
  const determine = evidence.choices || isOrderSettled ? determineAfterAsking : determinedBy
  const determined = determine({ ...step.statement, sql: own }, outcome, unstable, allowed)
  const left = unrepeated?.answers.find((one) => isAt(one, place))
  const relaxed = left ? relaxComparison(determined, left, outcome) : determined
  // The reference does not rerun concurrent clients, so nothing would show what chance decides.
  if (outcome?.kind !== 'rows' || concurrent) return relaxed
  const result = { sql: own, rows: outcome, determined: relaxed, unrepeated: left }
  const varying = findVaryingColumns(result, evidence)
  return varying ? { ...relaxed, varying } : relaxed
}

const READS_SEARCH_PATH = /\b(?:current_schema|(?:in_)?search_path)\b/i

const NOT_REPEATED = 'the result of the reference is nondeterministic'

/**
 * Relaxes a comparison to exclude nondeterministic parts. `none` means that not even the
 * statement's success is deterministic.
 */
function relaxComparison(
  determined: Determined,
  { columns, beyond }: UnrepeatedAnswer,
  outcome: Outcome | undefined,
): Determined {
  const names = outcome?.kind === 'rows' ? outcome.columns.map(({ name }) => name) : []
  const spared = columns.map((index): Gap => {
    const what = `values of column ${names[index] ?? index + 1}`
    return { ...buildGap('nondeterministic', 'column', what, NOT_REPEATED), column: index }
  })
  const rules: readonly ColumnRule[] = [
    ...(determined.columns ?? []).filter(({ index }) => !columns.includes(index)),
    ...columns.map((index) => ({ index, rule: 'any' as const })),
  ]
  const rest = dropUnstableSortKeys(determined, columns)
  const rows =
    beyond === undefined ? rest.rows : pickWeakerComparison(rest.rows, REMAINING_COMPARISON[beyond])
  const because = rows === determined.rows ? determined.because : NOT_REPEATED
  const ignored = [...(determined.ignored ?? []), ...spared]
  const allowed = rest.allowed && {
    ...rest.allowed,
    varying: [
      ...(rest.allowed.varying ?? []),
      ...(ordersByVarying(determined, columns) ? [] : columns),
    ],
  }
  return { ...rest, rows, because, columns: rules, ignored, allowed }
}

/** The allowed rows follow from the sort keys of one execution, so they do not hold for another. */
function ordersByVarying({ ties }: Determined, columns: readonly number[]): boolean {
  return ties?.keys.some((key) => columns.includes(key)) === true
}

/** The comparison that remains possible after each kind of variation. */
const REMAINING_COMPARISON = {
  order: 'bag',
  contents: 'count',
  number: 'columns',
  success: 'none',
} as const

/** From narrowest to widest. */
const VARIATIONS = [undefined, 'order', 'contents', 'number', 'success'] as const

/** From strictest to weakest. */
const STRICTNESS = ['ordered', 'ties', 'bag', 'count', 'columns', 'none'] as const

function pickWeakerComparison(
  one: Determined['rows'],
  other: Determined['rows'],
): Determined['rows'] {
  return STRICTNESS.indexOf(one) > STRICTNESS.indexOf(other) ? one : other
}

/** If a sort key is nondeterministic, the order is determined only by the keys before it. */
function dropUnstableSortKeys(determined: Determined, columns: readonly number[]): Determined {
  const { ties } = determined
  if (determined.rows !== 'ties' || !ties) return determined
  const first = ties.keys.findIndex((key) => columns.includes(key))
  if (first < 0) return determined
  const keys = ties.keys.slice(0, first)
  if (keys.length > 0) return { ...determined, ties: { ...ties, keys } }
  return { ...determined, ties: undefined, rows: ties.cut.first || ties.cut.last ? 'count' : 'bag' }
}

function isAt(one: UnrepeatedAnswer, { stepIndex, answer }: Omit<AnswerPlace, 'answers'>): boolean {
  return one.stepIndex === stepIndex && one.answer === answer
}

/** Compares two runs of a plan on the reference and returns the parts that differ between them. */
export function findNondeterministicResults(
  plan: Plan,
  runs: { readonly first: History; readonly again: History },
  profile: Profile,
): Unrepeated {
  const { first, again } = runs
  const answers = first.records.flatMap(({ stepIndex, outcomes, status }) => {
    const other = again.records[stepIndex]
    const count = Math.max(outcomes.length, other?.outcomes.length ?? 0)
    return Array.from({ length: count }, (_, answer) => {
      const place = { stepIndex, answer, answers: count }
      if (status !== other?.status) return [{ ...place, columns: [], beyond: 'success' as const }]
      const exact = comparisonAt({ plan, reference: first, choices: NO_CHOICES }, place, profile)
      const comparison = { ...exact, varying: undefined }
      return findVariation(outcomes[answer], other?.outcomes[answer], {
        place,
        comparison,
        profile,
      })
    }).flat()
  })
  const unrepeated = {
    answers: answers.map(({ answers: _, ...one }) => one),
    ...findChangedObjects(runs),
  }
  return mergeNondeterministic([unrepeated, findWaived({ ...runs, plan, unrepeated }, profile)])
}

/** Finds the invariants that do not hold for the varying columns of results and tables. */
function findWaived(runs: ReferenceRuns, profile: Profile): Unrepeated {
  const { plan, first, again, unrepeated } = runs
  const waivers = new Waivers(runs)
  const evidence = { plan, reference: first, subject: again, unrepeated, choices: NO_CHOICES }
  const answers = first.records.flatMap(({ stepIndex, outcomes }) =>
    outcomes.flatMap((left, answer): UnrepeatedAnswer[] => {
      const right = again.records[stepIndex]?.outcomes[answer]
      if (left.kind !== 'rows' || right?.kind !== 'rows') return []
      const place = { stepIndex, answer, answers: outcomes.length }
      const comparison = comparisonAt(evidence, place, profile)
      const discovered = unrepeated.answers.find((one) => isAt(one, place))?.columns ?? []
      const waived = [
        ...(comparison.varying?.varying ?? []).flatMap(({ index }) =>
          waivers.listForResult(place, { index, isDiscovered: discovered.includes(index) }),
        ),
        ...findResultViolations([left, right], { comparison, profile }).map((one) =>
          nameWaiver(one.index, one.invariant),
        ),
      ]
      return waived.length > 0 ? [{ stepIndex, answer, columns: [], waived }] : []
    }),
  )
  const [left, right] = listComparableStates(first, again)
  const waived = left && right ? waivers.listForTables([left, right]) : new Map<string, string[]>()
  // A table with a declared volatile column has not changed otherwise.
  const objects = [...waived.keys()].filter((key) => !unrepeated.objects.includes(toRowsKey(key)))
  return { answers, objects, waived }
}

interface ChangeSearch {
  readonly place: AnswerPlace
  readonly comparison: Determined
  readonly profile: Profile
}

/** Finds the least that must be excluded for the two results to match. */
function findVariation(
  left: Outcome | undefined,
  right: Outcome | undefined,
  { place, comparison, profile }: ChangeSearch,
): readonly (UnrepeatedAnswer & AnswerPlace)[] {
  const differs = (as: Determined): boolean =>
    compareOutcomes(left, right, { comparison: as, profile }).kind === 'different'
  if (!differs(comparison)) return []
  const columns =
    left?.kind === 'rows' && right?.kind === 'rows'
      ? findChangedColumns(left, right, comparison)
      : []
  const least = VARIATIONS.findIndex(
    (beyond) =>
      beyond === 'success' ||
      !differs(relaxComparison(comparison, { ...place, columns, beyond }, left)),
  )
  return [{ ...place, columns, beyond: VARIATIONS[least] }]
}

/** Returns the columns whose values differ, ignoring order. Columns that already have a rule are skipped. */
function findChangedColumns(
  left: Rows,
  right: Rows,
  { columns = [] }: Determined,
): readonly number[] {
  const ruled = new Set(columns.map(({ index }) => index))
  const valuesOf = ({ rows }: Rows, index: number) =>
    JSON.stringify(rows.map((row) => row[index] ?? null).sort())
  return [...left.columns.keys()].filter(
    (index) => !ruled.has(index) && valuesOf(left, index) !== valuesOf(right, index),
  )
}

function findChangedObjects({
  first,
  again,
}: {
  first: History
  again: History
}): Omit<Unrepeated, 'answers'> {
  const [left, right] = listComparableStates(first, again)
  if (!left || !right) return { objects: [] }
  const keys = new Set([...left.objects.keys(), ...right.objects.keys()])
  const objects = [...keys].filter((key) => left.objects.get(key) !== right.objects.get(key))
  const columns = new Map<string, readonly string[]>()
  for (const key of objects) {
    const table = compareColumns(key, [left, right])
    if (!table || table.parts.has(ROW_COUNT)) continue
    // If values moved between rows, it is unknown which of the columns moved.
    const { parts, columns: names = [] } = table
    const varying = parts.has(PAIRING) ? [] : names.filter((_, at) => parts.has(`${at + 1}`))
    columns.set(key, varying.length > 0 ? varying : [ALL_VOLATILE])
  }
  return { objects, ...(columns.size > 0 && { columns }) }
}

export function mergeNondeterministic(all: readonly Unrepeated[]): Unrepeated {
  const answers = new Map<string, UnrepeatedAnswer>()
  for (const one of all.flatMap((each) => each.answers)) {
    const key = `${one.stepIndex} ${one.answer}`
    const before = answers.get(key)
    const columns = [...new Set([...(before?.columns ?? []), ...one.columns])]
    const waived = [...new Set([...(before?.waived ?? []), ...(one.waived ?? [])])]
    answers.set(key, {
      ...one,
      columns,
      ...(waived.length > 0 && { waived }),
      beyond: VARIATIONS.findLast((kind) => kind === one.beyond || kind === before?.beyond),
    })
  }
  const objects = [...new Set(all.flatMap((one) => one.objects))]
  const columns = new Map<string, readonly string[]>()
  for (const key of objects) {
    const lists = all.map((one) => (one.objects.includes(key) ? one.columns?.get(key) : []))
    if (!lists.includes(undefined))
      columns.set(key, [...new Set(lists.flatMap((one) => one ?? []))])
  }
  const waived = new Map<string, readonly string[]>()
  for (const [key, names] of all.flatMap((one) => [...(one.waived ?? [])]))
    waived.set(key, [...new Set([...(waived.get(key) ?? []), ...names])])
  return {
    answers: [...answers.values()],
    objects,
    ...(columns.size > 0 && { columns }),
    ...(waived.size > 0 && { waived }),
  }
}
