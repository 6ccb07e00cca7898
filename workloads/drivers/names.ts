import {
  type Dice,
  identifierName,
  quoteIdentifier,
  significantTokens,
  UNUSUAL_NAMES,
  type WorkloadContext,
} from '../../src/building-blocks.js'

/** Maps the table and column names in a recording to the names that a plan uses. */
export type Names = ReadonlyMap<string, string>

export const COLUMNS = {
  id: 'INTEGER PRIMARY KEY',
  name: 'VARCHAR',
  eggs: 'BIGINT',
  weight: 'DOUBLE PRECISION',
  price: 'DECIMAL(18, 2)',
  born: 'DATE',
  seen: 'TIMESTAMP',
  tame: 'BOOLEAN',
} as const

/** PostgreSQL truncates names to 63 bytes. */
const LONG = 'a_name_that_is_longer_than_the_sixty_three_bytes_of_PostgreSQL_is_kept'

export function drawNames({ supports }: WorkloadContext, dice: Dice): Names {
  const odd = supports('duckdb-types') ? [...UNUSUAL_NAMES, LONG] : UNUSUAL_NAMES
  const free = new Set(odd)
  const renamed = ['duck', ...Object.keys(COLUMNS)].map((name) => {
    if (!dice.chance(1, 3)) return [name, name] as const
    const other = dice.pick([...free])
    free.delete(other)
    return [name, quoteIdentifier(other)] as const
  })
  return new Map(renamed)
}

export function replaceIdentifiers(sql: string, names: Names): string {
  return significantTokens(sql).reduceRight((text, token) => {
    const name = names.get(identifierName(token.text))
    if (name === undefined || token.kind === 'string') return text
    return text.slice(0, token.start) + name + text.slice(token.start + token.text.length)
  }, sql)
}
