import { EngineError, type EngineResult, type EngineSession } from '../../../src/lab/engine.js'

/** The first rowid that DuckDB gives to the rows that a transaction has not yet committed. */
export const FIRST_UNCOMMITTED_ROWID = '36028797018960000'

export function countRows({ affected, rows }: EngineResult): number {
  return affected ?? rows.length
}

/** Returns how many rows a statement changed, which is none if it fails. */
export async function tryChange(session: EngineSession, sql: string): Promise<number> {
  try {
    return countRows(await session.execute(sql, []))
  } catch (error) {
    if (!(error instanceof EngineError)) throw error
    return 0
  }
}
