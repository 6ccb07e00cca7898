import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { IDLE_SETTINGS, readSetting } from '../../../sql/setting.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { isPostgresOnlySetting } from '../../../targets/containment/settings.js'
import type { Translation } from '../postgres/source.js'

/** The session settings that choose a plan, and must not change a result. */
const PLANNER_SETTING =
  /^(?:enable_\w+|jit|geqo|plan_cache_mode|max_parallel_workers_per_gather|work_mem|\w+_(?:page_cost|collapse_limit))$/
const EXPLAIN = /^explain\s*\(([\w\s,]*)\)\s*/i
const POSTGRES_OPTION = /\b(?:costs|buffers|timing|summary|verbose|settings|wal)\b/i

/**
 * A report may need one of PostgreSQL's plans to show its bug, so PostgreSQL gets the report's planner settings and
 * EXPLAIN options. A DuckDB server does not, so this returns undefined for one that the report's words mention, as for
 * any other statement.
 */
export function translateForPlanner(
  sql: string,
  translate: (sql: string) => Translation,
  isMentioned: (word: string) => boolean,
): Translation | undefined {
  const kind = statementKind(sql)
  if (kind === 'SET' || kind === 'RESET') {
    const tokens = significantTokens(sql)
    const name = normalizeIdentifier(readSetting(tokens).name?.text)
    const isAlone = tokens.every(({ text }) => text !== ';')
    const isKept = isAlone && PLANNER_SETTING.test(name) && isPostgresOnlySetting(name)
    return isKept && !isMentioned(name) ? [{ sql: IDLE_SETTINGS[kind], postgres: sql }] : undefined
  }
  const [written, options = ''] = EXPLAIN.exec(sql) ?? []
  if (written === undefined || !POSTGRES_OPTION.test(options) || isMentioned('explain'))
    return undefined
  const isRun = /\banaly[sz]e\b(?!\s+(?:false|off|0))/i.test(options)
  const plain = isRun ? 'EXPLAIN ANALYZE ' : 'EXPLAIN '
  return translate(plain + sql.slice(written.length)).map((one) =>
    typeof one === 'string'
      ? one
      : { sql: one.sql, postgres: (one.postgres ?? one.sql).replace(plain, written) },
  )
}
