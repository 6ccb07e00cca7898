import { parseCatalogQuery } from '../../../core/catalog-query.js'
import type { Evidence } from '../../../core/history.js'
import { isSuccess, type Outcome, type Rows } from '../../../core/outcome.js'
import { statementAt } from '../../../core/plan.js'
import { getBaseTypeName, parseDuckType } from '../../../values/types/duck-type.js'
import { isFittingOid } from '../../../values/types/fitting-oid.js'
import { OID } from '../../../values/types/sql-types.js'
import { type CheckLocation, type CheckResult, SNAPSHOT } from './check-result.js'
import { digestText } from './expectation.js'

const [FULL_TAG, TYPED] = ['full-tag', 'typed']
const TEXT_OIDS: readonly number[] = [OID.text, OID.varchar]

/**
 * Lists the checks that hold a server to what it did. Each is listed only while the server gives the better of
 * two tolerated answers, so that the worse one is a regression. A catalog query has a snapshot instead.
 */
export function listHeldAnswers({ plan, reference, subject, concurrent }: Evidence): CheckResult[] {
  return (concurrent ? [] : subject.records).flatMap(
    ({ stepIndex, outcomes: [actual, ...more] }) => {
      const sent = statementAt(plan, stepIndex)
      const [expected] = reference.records[stepIndex]?.outcomes ?? []
      if (!isSuccess(actual) || more.length > 0 || sent?.wire?.cancelAfterMs !== undefined)
        return []
      const check = { section: `step ${stepIndex + 1}`, oracle: 'differential', stepIndex }
      if (!parseCatalogQuery(sent))
        return listBetterAnswers(expected, actual).map((name) => ({ ...check, name }))
      return actual.kind === 'rows'
        ? { ...check, name: SNAPSHOT, snapshot: digestRows(actual) }
        : []
    },
  )
}

function listBetterAnswers(expected: Outcome | undefined, actual: Outcome): readonly string[] {
  if (!isSuccess(expected) || !isSuccess(actual)) return []
  const hasFullTag = expected.tag?.includes(' ') && expected.tag === actual.tag
  const columns =
    expected.kind === 'rows' && actual.kind === 'rows' ? listTypedColumns(expected, actual) : []
  return [...(hasFullTag ? [FULL_TAG] : []), ...columns.map((number) => `${TYPED}:${number}`)]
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

/** Says what has become worse if this check is no longer listed. Undefined for any other check. */
export function describeWorseAnswer({ name }: CheckLocation): string | undefined {
  if (name === FULL_TAG) return 'the command tag no longer names the kind of object'
  const [aspect, column] = name.split(':')
  return aspect === TYPED ? `column ${column} no longer has its specific type` : undefined
}
