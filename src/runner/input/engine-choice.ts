import type { LostStatement } from '../../cases/import/lost/lost-statement.js'
import { findExtensionSetting } from '../../sql/setting.js'

/** With these, pg_duckdb runs a query in DuckDB instead of PostgreSQL. */
const ENGINE_SETTING = /^duckdb\.(?:force_)?execution$/
const TURNS_ON = /(?:=|\bto\b)\s*'?(?:true|on|yes|1)'?\s*(?:;\s*)?$/i
/** Only DuckDB's messages start with these classes. */
const REJECTED_BY_DUCKDB = /^the server rejects the setting: (?:Catalog|Parser) Error: /

/**
 * A report about pg_duckdb turns on DuckDB's engine. A server whose DuckDB rejects that setting has no other engine,
 * so the report loses nothing, unless it asks only for PostgreSQL's.
 */
export class EngineChoice {
  private choosesDuckDB = false
  private choiceOfPostgres: LostStatement | undefined

  /** Returns false if the skipped statement is about something else. */
  followSkipped(sql: string, lost: LostStatement): boolean {
    const isChoice = ENGINE_SETTING.test(findExtensionSetting(sql) ?? '')
    if (!isChoice || !REJECTED_BY_DUCKDB.test(lost.reason)) return false
    if (TURNS_ON.test(sql)) this.choosesDuckDB = true
    else this.choiceOfPostgres ??= lost
    return true
  }

  findUnmet(): LostStatement | undefined {
    return this.choosesDuckDB ? undefined : this.choiceOfPostgres
  }
}
