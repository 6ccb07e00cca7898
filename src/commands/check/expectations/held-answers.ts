import querystring from 'node:querystring'
import { parseCatalogQuery } from '../../../core/catalog-query.js'
import type { Evidence } from '../../../core/history.js'
import { isSuccess, type Outcome, type Rows } from '../../../core/outcome.js'
import { type Plan, statementAt, statementsOf } from '../../../core/plan.js'
import { readEffects } from '../../../sql/effects.js'
import { isRead } from '../../../sql/statement-kind.js'
import { getBaseTypeName, parseDuckType } from '../../../values/types/duck-type.js'
import { isFittingOid } from '../../../values/types/fitting-oid.js'
import { COUNTERPARTS, findFixedSize, OID } from '../../../values/types/sql-types.js'
import {
  ANSWER,
  type CheckLocation,
  type CheckResult,
  formatCheckId,
  getAspect,
  SNAPSHOT,
} from './check-result.js'
import { digestText } from './expectation.js'

const [FULL_TAG, TYPED, SIZED, LOGIN_ZONE] = ['full-tag', 'typed', 'sized', 'login-zone']
const TEXT_OIDS: readonly number[] = [OID.text, OID.varchar]

/**
 * Lists the checks that hold a server to what it did. Each is listed only while the server gives the better of
 * two tolerated answers, so that the worse one is a regression. A catalog query has a snapshot instead, and so has a query that only the server can run.
 */
export function listHeldAnswers({ plan, reference, subject, concurrent }: Evidence): CheckResult[] {
  return (concurrent ? [] : subject.records).flatMap(
    ({ stepIndex, protocolTest, outcomes: [actual, ...more] }) => {
      const sent = statementAt(plan, stepIndex)
      const [expected] = reference.records[stepIndex]?.outcomes ?? []
      if (!isSuccess(actual) || more.length > 0 || sent?.wire?.cancelAfterMs !== undefined)
        return []
      const check = { section: `step ${stepIndex + 1}`, oracle: 'differential', stepIndex }
      if (protocolTest?.kind === 'valid' && sent?.protocolTest?.name === 'login-settings')
        return protocolTest.zone?.isApplied ? { ...check, name: LOGIN_ZONE } : []
      if (actual.kind === 'rows' && isServerOnly(plan, stepIndex, expected))
        return { ...check, name: ANSWER, snapshot: digestRows(actual) }
      if (!parseCatalogQuery(sent))
        return listBetterAnswers(expected, actual).map((name) => ({ ...check, name }))
      return actual.kind === 'rows'
        ? { ...check, name: SNAPSHOT, snapshot: digestRows(actual) }
        : []
    },
  )
}

const MISSING_NAME = /^Catalog Error: [\w ]+ with name "?(\w+)"? does not exist/

/** Whether a query fails on the reference only because it uses a function or table that the case does not create. */
function isServerOnly(plan: Plan, stepIndex: number, expected: Outcome | undefined): boolean {
  const { sql = '', expect, postgres } = statementAt(plan, stepIndex) ?? {}
  const name = expected?.kind === 'error' && MISSING_NAME.exec(expected.message)?.[1]?.toLowerCase()
  if (!name || expect !== undefined || postgres !== undefined || !isRead(sql)) return false
  return !statementsOf(plan).some((one) =>
    readEffects(one.sql).writes.some((it) => it.name === name),
  )
}

function listBetterAnswers(expected: Outcome | undefined, actual: Outcome): readonly string[] {
  if (!isSuccess(expected) || !isSuccess(actual)) return []
  const hasFullTag = expected.tag?.includes(' ') && expected.tag === actual.tag
  const columns =
    expected.kind === 'rows' && actual.kind === 'rows' ? listTypedColumns(expected, actual) : []
  const isSized =
    expected.kind === 'rows' && actual.kind === 'rows' && hasTypeSizes(expected, actual)
  return [
    ...(hasFullTag ? [FULL_TAG] : []),
    ...(isSized ? [SIZED] : []),
    ...columns.map((number) => `${TYPED}:${number}`),
  ]
}

/** Only the columns that must have a fixed size count, so that the fix of a wrong type does not lose this check. */
function hasTypeSizes({ columns: left }: Rows, { columns: right }: Rows): boolean {
  const fixed = right.flatMap(({ type }, at) => {
    const own = left[at]?.type
    const oid = own?.kind === 'duckdb' ? COUNTERPARTS.get(own.name)?.oid : undefined
    return type.kind === 'pg' && findFixedSize(oid ?? 0) && findFixedSize(type.oid) ? type : []
  })
  return fixed.length > 0 && fixed.every(({ wrongSize }) => wrongSize === undefined)
}

/** The numbers of the columns that have a specific type, although text would be tolerated. */
function listTypedColumns({ columns: left }: Rows, { columns: right }: Rows): readonly number[] {
  if (left.length !== right.length) return []
  return left.flatMap(({ type: own }, at) => {
    const sent = right[at]?.type
    if (own.kind !== 'duckdb' || sent?.kind !== 'pg' || TEXT_OIDS.includes(sent.oid)) return []
    const type = parseDuckType(own.name)
    const isBetter = sent.oid !== 0 && isFittingOid(type, sent.oid) && isFittingOid(type, OID.text)
    return isBetter && getBaseTypeName(type) !== 'VARCHAR' ? at + 1 : []
  })
}

function digestRows({ columns, rows }: Rows): string {
  const lines = rows.map((row) => JSON.stringify(row)).sort()
  return digestText([columns.map(({ name }) => name).join(), ...lines].join('\n'))
}

const LOST_CHECKS: Readonly<Record<string, (detail: string) => string>> = {
  [FULL_TAG]: () => 'the command tag no longer names the kind of object',
  [SIZED]: () => 'the columns are no longer described with the sizes of their types',
  [LOGIN_ZONE]: () => 'the session no longer has the time zone of its startup message',
  [ANSWER]: () => 'a query that only the server can run no longer has its recorded answer',
  [TYPED]: (column) => `column ${column} no longer has its specific type`,
  reports: (name) =>
    `the login no longer reports ${querystring.unescape(name).replace(':', ' as ')}`,
  tag: () => 'the server no longer sends a command tag',
  'tag-count': () => 'the command tag no longer has a row count',
  status: () => 'the server no longer sends a transaction status',
  name: (column) => `column ${column} no longer has a name`,
  type: (column) => `column ${column} no longer has a type`,
}

/** Says what the server no longer sends if this recorded check is missing. */
export function describeLostCheck(check: CheckLocation): string {
  const aspect = getAspect(check)
  const describe = Object.hasOwn(LOST_CHECKS, aspect) ? LOST_CHECKS[aspect] : undefined
  return (
    describe?.(check.name.slice(aspect.length + 1)) ??
    `the check "${formatCheckId(check)}" no longer executes`
  )
}
