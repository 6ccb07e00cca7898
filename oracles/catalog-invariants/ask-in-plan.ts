import {
  type CheckRecord,
  type Evidence,
  type Plan,
  questionText,
  type Step,
  statement,
} from '../../src/building-blocks.js'
import { type CatalogState, findCatalogCheckpoints, UNKNOWN } from './catalogs.js'
import { expectsNoRows, hasEmbeddedCheck, ORACLE } from './in-plan.js'
import { listInlinedInvariants, parseLakeTableId } from './inlined.js'
import type { Invariant } from './invariant.js'
import { CATALOG_INVARIANTS } from './invariants/all.js'
import { buildInvariantQuery } from './query.js'
import { buildVersionContentsQuery } from './version-contents.js'
import { BY_ID } from './violation-messages.js'
import type { InvariantViolation } from './violations.js'

export type InvariantFailure =
  | { readonly kind: 'violation'; readonly violation: InvariantViolation }
  | { readonly kind: 'missing'; readonly record: CheckRecord }

interface PlacedQuery {
  readonly after: number
  readonly session: string
  readonly sql: string
}

/**
 * Returns plans that end with the failed check as a step, so that anyone who runs them sees the
 * violating rows. The most promising plan comes first.
 */
export function askInPlan({ plan, subject }: Evidence, shown: InvariantFailure): readonly Plan[] {
  if (hasEmbeddedCheck(plan)) return []
  const records = (subject.checks ?? []).filter(({ check }) => check.oracle === ORACLE)
  const ways =
    shown.kind === 'missing'
      ? [[buildMissingTableQuery(shown.record)]]
      : buildViolationQueries(plan, records, shown)
  return ways.flatMap((placed) => {
    const last = placed.at(-1)
    return last ? [insertQueries(plan, placed, last.after)] : []
  })
}

function buildMissingTableQuery({
  check: { after, session, statement: asked },
}: CheckRecord): PlacedQuery {
  const says = ['every catalog table exists, so this query must succeed']
  return { after, session, sql: questionText({ oracle: ORACLE, rule: 'tables' }, says, asked.sql) }
}

function buildViolationQueries(
  plan: Plan,
  records: readonly CheckRecord[],
  { violation }: Extract<InvariantFailure, { kind: 'violation' }>,
): readonly (readonly PlacedQuery[])[] {
  const { invariant: rule, after, session } = violation
  const catalog = findCatalogAtViolation(plan, violation)
  if (!expectsNoRows(buildQueryHeader(rule)))
    return buildVersionQueries(records, violation, catalog)
  // Removing a commit can make a plan violate the rule by itself from that point on, so also try
  // the earlier unchecked commits.
  const checked = records.findLast(({ check }) => check.after < after)?.check.after ?? -1
  const earlier = findCatalogCheckpoints(plan).between.filter(
    (one) => one.after > checked && one.after < after && one.catalog.prefix === catalog.prefix,
  )
  return [{ after, session, catalog }, ...earlier].flatMap((place) =>
    buildInvariantQueries(violation, place.catalog).map((sql) => [
      { ...place, sql: questionText(buildQueryHeader(rule), describeRule(rule), sql) },
    ]),
  )
}

function buildQueryHeader(rule: string) {
  return { oracle: ORACLE, rule }
}

function describeRule(rule: string): readonly string[] {
  const { says: holds = 'the catalog is sound', why = '' } = BY_ID.get(rule) ?? {}
  const expected = expectsNoRows(buildQueryHeader(rule))
    ? 'a consistent catalog returns no rows here'
    : 'two reads of the same snapshot return the same result'
  return [`${holds}: ${expected}`, ...(why === '' ? [] : [`else ${why}`])]
}

/** Returns the queries that check one invariant, over progressively more inlined tables. */
function buildInvariantQueries(
  { invariant: rule, detail }: InvariantViolation,
  catalog: CatalogState,
): readonly string[] {
  const isAsked = ({ id }: Invariant) => id === rule
  const plain = CATALOG_INVARIANTS.filter(isAsked)
  const inlined = listInlinedTableSets(catalog, detail).map((some) =>
    some.flatMap(listInlinedInvariants).filter(isAsked),
  )
  return [plain, ...inlined]
    .filter(({ length }) => length > 0)
    .map((one) => buildInvariantQuery(one, catalog))
}

function findCatalogAtViolation(plan: Plan, { after, about }: InvariantViolation): CatalogState {
  const { between, atEnd } = findCatalogCheckpoints(plan)
  const here = between.filter((one) => one.after === after).map(({ catalog }) => catalog)
  const found = [...here, ...atEnd].find(({ prefix }) => prefix === about)
  return found ?? { ...UNKNOWN, prefix: about }
}

/**
 * Queries a version twice: at the step where it was first read, and where a later read differed.
 * Covers progressively more inlined tables.
 */
function buildVersionQueries(
  records: readonly CheckRecord[],
  { invariant: rule, about, snapshot, after, session, detail }: InvariantViolation,
  catalog: CatalogState,
): readonly (readonly PlacedQuery[])[] {
  const asked = records.filter(({ check }) => check.label === 'versions' && check.about === about)
  const first = asked.find(
    ({ outcome }) => outcome?.kind === 'rows' && outcome.rows.some(([, of]) => of === snapshot),
  )
  if (!first || snapshot === undefined) return []
  const places = [first.check, { after, session }]
  return listInlinedTableSets(catalog, detail).map((inlined) => {
    const version = { kind: 'version', snapshot } as const
    const sql = questionText(
      buildQueryHeader(rule),
      describeRule(rule),
      buildVersionContentsQuery({ ...catalog, inlined }, version),
    )
    return places.map((place) => ({ after: place.after, session: place.session, sql }))
  })
}

function listInlinedTableSets(
  { inlined }: CatalogState,
  detail: string,
): readonly CatalogState['inlined'][] {
  const [, table] = /\btable (\d+)/.exec(detail) ?? []
  const ofTable = inlined.filter((name) => parseLakeTableId(name) === table)
  const lists = [[], ofTable, inlined]
  return lists.filter(({ length }, at) => at === 0 || length > (lists[at - 1]?.length ?? 0))
}

function insertQueries(plan: Plan, placed: readonly PlacedQuery[], last: number): Plan {
  const asked = placed.map(({ after, session, sql }) => ({
    after,
    step: { kind: 'statement', session, statement: statement(sql) } satisfies Step,
  }))
  const stepsAfter = (at: number) =>
    asked.filter(({ after }) => after === at).map(({ step }) => step)
  const kept = plan.steps.slice(0, last + 1).flatMap((step, at) => [step, ...stepsAfter(at)])
  const end = last >= plan.steps.length ? stepsAfter(last) : []
  return { ...plan, steps: [...kept, ...end] }
}
