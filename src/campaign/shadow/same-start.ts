import type { Outcome } from '../../model/outcome.js'
import { formatCount } from '../../report/numbers.js'
import type { Doubts } from './doubts.js'
import { type Ask, digestQuery, type UserTable, userTables } from './user-tables.js'

/**
 * Compares the tables of both servers before anything is forwarded. Gives a sentence for each that differs or cannot be read,
 * which is also doubted.
 */
export async function differingTables(
  today: Ask,
  candidate: Ask,
  doubts: Doubts,
): Promise<readonly string[]> {
  const [left, right] = await Promise.all([userTables(today), userTables(candidate)])
  const said: string[] = []
  const doubt = ({ name }: UserTable, because: string) => {
    doubts.addTable(name, `it was not the same at the start: ${because}`)
    said.push(`${name}: ${because}`)
  }
  const isSame = (one: UserTable) => (other: UserTable) =>
    one.schema === other.schema && one.name === other.name
  for (const table of left) {
    if (!right.some(isSame(table))) {
      doubt(table, 'the candidate does not have it')
      continue
    }
    const sql = digestQuery(table)
    const [one, other] = await Promise.all([today(sql), candidate(sql)])
    const [rows, otherRows] = [one, other].map(countIn)
    if (rows === undefined || otherRows === undefined)
      doubt(table, 'it could not be read on both servers, or not in time')
    else if (rows !== otherRows)
      doubt(table, `${formatCount(rows)} rows, and ${formatCount(otherRows)} on the candidate`)
    else if (cellIn(one) !== cellIn(other)) doubt(table, 'some rows have other values')
  }
  return said
}

function countIn(outcome: Outcome): number | undefined {
  const text = outcome.kind === 'rows' ? outcome.rows[0]?.[0] : undefined
  return text == null ? undefined : Number(text)
}

function cellIn(outcome: Outcome): string | null | undefined {
  return outcome.kind === 'rows' ? outcome.rows[0]?.[1] : undefined
}
