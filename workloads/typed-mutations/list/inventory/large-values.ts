import {
  type Combination,
  type Family,
  FILLER,
  statement,
} from '../../../../src/building-blocks.js'
import { DUCKDB } from '../writes.js'
import { WAYS_IN, WAYS_OUT } from './ways.js'

/** More than the usual limits of one or two MiB for a line or a buffer, and less than gRPC's four. */
const VALUE_BYTES = 3 << 20
const COUNT = Math.ceil(VALUE_BYTES / FILLER.length)

const LARGE = { name: 'value of 3 MiB', needs: DUCKDB }

/** A server may close the connection at such a value, so each combination is a case of its own. */
export function listLargeValues(): Family {
  const written = WAYS_IN.map(
    (way): Combination => ({
      parts: [LARGE, way],
      write: () => ({
        lines: [
          'CREATE TABLE t# (v VARCHAR)',
          way.write([[{ type: 'VARCHAR', text: FILLER.repeat(COUNT) }]]),
          'SELECT length(v) AS v_length, md5(v) AS v_hash FROM t#',
        ],
      }),
    }),
  )
  const read = WAYS_OUT.map((way): Combination => {
    const sql = `SELECT repeat('${FILLER}', ${COUNT}) AS v`
    return {
      parts: [LARGE, way],
      write: () => ({ lines: [statement(sql, { ...way.form, expect: 'ok' })] }),
    }
  })
  return {
    name: 'large values',
    combinations: [...written, ...read],
    repeatsEntries: true,
    isInventory: true,
    perCaseMax: 1,
  }
}
