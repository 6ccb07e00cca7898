import { expect, test } from 'vitest'
import type { Column, Outcome } from '../../src/core/outcome.js'
import type { Statement } from '../../src/core/statement.js'
import type { Session } from '../../src/core/target.js'
import { postgres as profile } from '../../src/targets/profile/postgres.js'
import { formatCanonicalElement, listText } from '../../src/values/canonical.js'
import { columnReader } from '../../src/values/postgres/column-reader.js'
import { getBaseTypeName, parseDuckType } from '../../src/values/types/duck-type.js'
import { arraysQuery, rowsQuery } from './queries.js'
import type { Postgres } from './server.js'
import { openTarget, send, sharedSession } from './session.js'
import { canonicalValues, TYPE_VALUES } from './type-values.js'

type PgType = Extract<Column['type'], { kind: 'pg' }>
type Way = Pick<Statement, 'delivery' | 'wire'>

/** The protocol modes in which the same values are fetched. */
const WAYS: Readonly<Record<string, Way>> = {
  simple: { delivery: 'simple' },
  'prepared, pages of two': { delivery: 'prepared', wire: { fetchRows: 2 } },
  copy: { delivery: 'copy' },
  binary: { delivery: 'extended', wire: { results: 'binary' } },
  'binary, pipeline': { delivery: 'pipeline', wire: { results: 'binary' } },
}

/** Uses PostgreSQL as an independent encoder: what it sends must decode to the value that it was given. */
export function types(postgres: Postgres): void {
  const session = sharedSession(postgres)
  const named = TYPE_VALUES.map(
    (values) => [`${values.postgres} as ${values.duck}`, values] as const,
  )

  test('decodes values from a database with non-default output formats', async () => {
    const odd = { ...postgres, settings: { ...postgres.settings, database: 'template1' } }
    const forms = ['DateStyle = German', 'IntervalStyle = iso_8601', 'bytea_output = escape']
    for (const form of [...forms, 'extra_float_digits = 0', "TimeZone = 'Asia/Tokyo'"])
      await send(session(), `ALTER DATABASE template1 SET ${form}`)
    const target = await openTarget(odd)
    const own = await target.open('any', { schema: 'goldeneye_odd' })
    for (const values of TYPE_VALUES) {
      const way = { delivery: 'simple' } as const
      const cells = await fetch(own, { sql: rowsQuery(values), duck: values.duck, way })
      expect(cells, values.postgres).toEqual([...canonicalValues(values), null])
    }
  })

  test.each(named)('%s', async (_, values) => {
    const expected = [...canonicalValues(values), null]
    for (const [name, way] of Object.entries(WAYS)) {
      const cells = await fetch(session(), { sql: rowsQuery(values), duck: values.duck, way })
      expect(cells, name).toEqual(expected)
    }
  })

  test.each(named.filter(([, { duck }]) => hasArrays(duck)))('arrays of %s', async (_, values) => {
    const type = parseDuckType(values.duck)
    const elements = [...canonicalValues(values), null].map((cell) =>
      formatCanonicalElement(cell, type),
    )
    for (const [name, way] of Object.entries(WAYS)) {
      const sql = arraysQuery(values)
      const cells = await fetch(session(), { sql, duck: `${values.duck}[]`, way })
      expect(cells, name).toEqual([listText(elements), '[]', null])
    }
  })
}

/** Lists of JSON are compared by DuckDB's text as a whole. */
function hasArrays(duck: string): boolean {
  return duck !== 'JSON' && !duck.endsWith(']')
}

interface Fetch {
  readonly sql: string
  readonly duck: string
  readonly way: Way
}

/** Returns the canonical cells of a one-column query, and checks the column's type against the profile. */
async function fetch(session: Session, { sql, duck, way }: Fetch): Promise<readonly unknown[]> {
  const { outcomes } = await send(session, sql, way)
  const rows = rowsOf(outcomes)
  const [column] = rows.columns as [Column]
  const type = parseDuckType(duck)
  const spelling = profile.types.get(getBaseTypeName(type))
  // COPY does not transmit types.
  if (spelling && way.delivery !== 'copy')
    expect(spelling.oids).toContain((column.type as PgType).oid)
  const read = columnReader(type, column.type)
  return rows.rows.map(([cell = null]) => read(cell))
}

function rowsOf(outcomes: readonly Outcome[]): Extract<Outcome, { kind: 'rows' }> {
  const [first] = outcomes
  if (first?.kind === 'rows') return first
  throw new Error(`no rows: ${JSON.stringify(outcomes)}`)
}
