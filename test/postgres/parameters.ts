import { expect, test } from 'vitest'
import type { Outcome } from '../../src/core/outcome.js'
import type { Statement } from '../../src/core/statement.js'
import { duckdbTextOf } from '../../src/values/duckdb/canonical-to-duckdb.js'
import { columnReader } from '../../src/values/postgres/column-reader.js'
import { encodePgBinaryParameter } from '../../src/values/postgres/to-pg-binary.js'
import { type DuckType, parseDuckType } from '../../src/values/types/duck-type.js'
import type { Postgres } from './server.js'
import { send, sharedSession } from './session.js'
import { canonicalValues, TYPE_VALUES } from './type-values.js'

const WAYS: Readonly<Record<string, Pick<Statement, 'delivery' | 'wire'>>> = {
  text: { delivery: 'extended' },
  binary: { delivery: 'prepared', wire: { parameters: 'binary' } },
  'binary both ways': { delivery: 'pipeline', wire: { parameters: 'binary', results: 'binary' } },
}

/** Tests that PostgreSQL echoes the intended values for parameters given in DuckDB's text format. */
export function parameters(postgres: Postgres): void {
  const session = sharedSession(postgres)
  const scalars = TYPE_VALUES.filter(({ duck }) => !duck.endsWith(']'))

  test.each(scalars.map((values) => [`${values.postgres} as ${values.duck}`, values] as const))(
    '%s',
    async (_, values) => {
      const type = parseDuckType(values.duck)
      const cells = [...canonicalValues(values), null]
      const params = cells.map((cell) => ({ type: values.duck, text: duckdbTextOf(cell, type) }))
      const columns = params.map((_, i) => `CAST($${i + 1} AS ${values.postgres}) AS c${i}`)
      // Without a binary form, every mode would fall back to text.
      for (const { text } of params)
        expect(encodePgBinaryParameter(values.duck, text)).toBeDefined()
      for (const [name, way] of Object.entries(WAYS)) {
        const { outcomes } = await send(session(), `SELECT ${columns}`, { params, ...way })
        expect(rowOf(outcomes[0], type), name).toEqual(cells)
      }
    },
  )
}

/** The canonical cells of the single row, or the outcome itself if there are no rows. */
function rowOf(outcome: Outcome | undefined, type: DuckType): unknown {
  if (outcome?.kind !== 'rows') return outcome
  const { columns, rows } = outcome
  return columns.map((column, i) => columnReader(type, column.type)(rows[0]?.[i] ?? null))
}
