import {
  applyDdl,
  type CatalogQuery,
  defineOracle,
  EMPTY_TABLE,
  type Evidence,
  isSuccess,
  type Mismatch,
  type Outcome,
  type Problem,
  parseCatalogQuery,
  type Relations,
  type Row,
  STAND_IN,
  statementAt,
  statementsOf,
  verdictOf,
} from '../../src/building-blocks.js'
import { formatName } from './compare.js'
import { type Expected, LOOKUP_RULES, RULES } from './rules.js'

export const introspection = defineOracle({
  name: 'introspection',
  summary:
    'The catalog queries of psql, pgjdbc and SQLAlchemy describe the tables that the case created.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: (evidence) => checkQueries(evidence).length > 0,
  judge: (evidence) =>
    verdictOf(
      checkQueries(evidence).flatMap(({ stepIndex, query, problems }) =>
        problems.map((problem) => buildMismatch(stepIndex, query, problem)),
      ),
    ),
})

interface CheckedQuery {
  readonly stepIndex: number
  readonly query: CatalogQuery
  readonly problems: readonly Problem[]
}

/** Follows the DDL that succeeded on the subject. Stops at a statement whose effect is unknown. */
function checkQueries({ plan, subject }: Evidence): readonly CheckedQuery[] {
  if (!statementsOf(plan).some(parseCatalogQuery)) return []
  const checked: CheckedQuery[] = []
  let relations: Relations | undefined = new Map()
  for (const { stepIndex, outcomes } of subject.records) {
    const statement = statementAt(plan, stepIndex)
    const query = parseCatalogQuery(statement)
    const [outcome] = outcomes
    if (query) {
      const key = `${query.call} ${query.name}`
      const rule = RULES.get(key) ?? LOOKUP_RULES.get(key)
      const rows = outcomes.length === 1 ? readRows(outcome) : undefined
      if (rule && rows)
        checked.push({ stepIndex, query, problems: rule(rows, buildExpected(query, relations)) })
    } else if (statement && outcome?.kind !== 'error')
      relations = isSuccess(outcome) ? applyDdl(relations, statement.sql) : undefined
    if (!relations) break
  }
  return checked
}

/** Returns undefined for an error, for a stand-in's result, and for binary cells, which no client requested. */
function readRows(outcome: Outcome | undefined): readonly Row[] | undefined {
  if (outcome?.kind !== 'rows' || outcome.rows[0]?.[1] === STAND_IN) return undefined
  const isBinary = outcome.columns.some(({ type }) => type.kind === 'pg' && type.format)
  return isBinary ? undefined : outcome.rows
}

function buildExpected({ table: name = '' }: CatalogQuery, relations: Relations): Expected {
  const table = relations.get(name)
  return { relations, names: table ? [name] : [], table: table ?? EMPTY_TABLE }
}

function buildMismatch(stepIndex: number, query: CatalogQuery, problem: Problem): Mismatch {
  const { what, about, expected, actual } = problem
  const call = query.table === undefined ? query.call : `${query.call} ${formatName(query.table)}`
  return {
    kind: 'mismatch',
    mismatch: 'invariant',
    code: 'wrong-introspection',
    facts: { variant: `${what} in ${query.call}`, expected, actual },
    stepIndex,
    summary: `${what}${about ? ` ${about}` : ''} in ${call}: expected ${expected}, got ${actual}`,
    reference: expected,
    subject: actual,
    ignored: [],
  }
}
