import { quoteIdentifier, SqlText } from '../../src/building-blocks.js'
import { Unmodelled } from './mirror.js'

const SHORTHAND = /^THEN (UPDATE|INSERT)(?: BY (NAME|POSITION)|(?: SET)? \*)?(?= WHEN|$)/
const SHORTHAND_TOKENS_MAX = 5

/** Gives column lists to the branches of a MERGE that have none, because a mirror table has hidden columns. */
export async function expandMergeShorthand(
  sql: SqlText,
  listColumns: () => Promise<readonly string[]>,
): Promise<SqlText> {
  const pieces: string[] = []
  let copied = 0
  for (let at = sql.find('THEN'); at >= 0; at = sql.find('THEN', at + 1)) {
    const words = Array.from({ length: SHORTHAND_TOKENS_MAX }, (_, offset) => sql.word(at + offset))
    const [matched, verb, by] = SHORTHAND.exec(words.join(' ').trim()) ?? []
    if (!matched) continue
    const { alias, names } = readSource(sql)
    const columns = (await listColumns()).map(quoteIdentifier)
    if (names.length !== columns.length)
      throw new Unmodelled('the source of a MERGE does not list every column')
    const [targets, values] = [
      by === 'NAME' ? names : columns,
      names.map((name) => `${alias}.${name}`),
    ]
    const set = targets.map((target, index) => `${target} = ${values[index]}`)
    pieces.push(
      sql.slice(copied, at + 1),
      verb === 'UPDATE'
        ? `UPDATE SET ${set.join()}`
        : `INSERT (${targets.join()}) VALUES (${values.join()})`,
    )
    copied = at + matched.split(' ').length
  }
  return copied === 0 ? sql : new SqlText([...pieces, sql.slice(copied)].join(' '))
}

/** Reads `USING source AS alias(names)`. */
function readSource(sql: SqlText): { readonly alias: string; readonly names: readonly string[] } {
  const { end } = sql.word(1) === '(' ? sql.readList(1) : sql.readPath(1)
  const items =
    sql.word(end) === 'AS' && sql.word(end + 2) === '(' ? sql.readList(end + 2).items : []
  return { alias: sql.slice(end + 1, end + 2), names: items.map(({ text }) => text) }
}
