import { type Plan, statementsOf } from '../../../core/plan.js'
import { findClosingBracket, splitAtCommas } from '../../../sql/brackets.js'
import { significantTokens, type Token } from '../../../sql/lexer.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { applyTextEdits } from '../../../sql/text-edits.js'
import type { LoadedCase } from '../loaded-case.js'
import { SkipCount } from '../skips.js'
import { type AdaptedStatement, LakeStatements } from '../sqllogictest/lake-statements.js'
import { replaceSteps } from './replace-steps.js'

const OWN_LAKE = "'ducklake:${db:"
const NAMES_LAKE = /'ducklake:|\bTYPE\s+'?ducklake\b/i
const SETS_UP_CLIENT =
  /^(?:(?:FORCE\s+)?INSTALL|LOAD|(?:CREATE|DROP)\s+(?:(?:OR|REPLACE|PERSISTENT|TEMP\w*)\s+)*SECRET|SET\s+(?:GLOBAL\s+)?s3_\w+)\b/i
/** Options that locate or configure the user's own catalog. */
const CONNECTS = /^(?:META_\w+|METADATA_(?:PATH|PARAMETERS)|CREATE_IF_NOT_EXISTS)$/i

/** Whether a plan attaches the case's own lake, which only a DuckLake client provides. */
export function needsLakeClient(plan: Plan): boolean {
  return statementsOf(plan).some(({ sql }) => sql.includes(OWN_LAKE))
}

export function attachesLake(plan: Plan): boolean {
  return statementsOf(plan).some(
    ({ sql }) =>
      NAMES_LAKE.test(sql) && splitStatements(sql).some(({ text }) => isLakeAttach(text)),
  )
}

function isLakeAttach(sql: string): boolean {
  return statementKind(sql) === 'ATTACH' && NAMES_LAKE.test(sql)
}

/** Replaces a script's lakes with new, private ones. The catalogs and data paths that it names are never opened. */
export function adaptLakeScript(loaded: LoadedCase): LoadedCase {
  if (!attachesLake(loaded.case.plan)) return loaded
  const lake = new LakeStatements()
  const skips = new SkipCount()
  const dataPaths: string[] = []
  const adapt = (sql: string): AdaptedStatement => {
    const slices = splitStatements(sql)
    const kept = slices.filter(({ text }) => !SETS_UP_CLIENT.test(text))
    if (kept.length === 0)
      return {
        kind: 'skip',
        because: 'sets up extensions or credentials, which the private lake does not need',
      }
    if (kept.some(({ text }) => /^(?:IMPORT|PRAGMA\s+import_database)\b/i.test(text)))
      return {
        kind: 'skip',
        because: 'runs statements from a file, which bypasses the statement guard',
      }
    // A script that goldeneye has exported names the case's lake already.
    if (kept.length === 1 && isLakeAttach(sql) && sql.includes(OWN_LAKE))
      return { kind: 'send', sql }
    const edits = slices.map((one) => ({
      ...one,
      text: kept.includes(one) ? relocateLake(one.text, dataPaths) : '',
    }))
    return lake.adapt(applyTextEdits(sql, edits))
  }
  const adapted = replaceSteps(loaded, (step, at) => {
    if (step.kind !== 'statement') return [step]
    const { sql, copies } = copyAddedFile(step.statement.sql, at)
    const one = adapt(sql)
    if (one.kind === 'send')
      return [...copies, one.sql].map((sql) => ({ ...step, statement: { ...step.statement, sql } }))
    skips.add(one.because, step.statement.sql, { line: 1, ...loaded.sources?.[at] })
    return []
  })
  return {
    ...adapted,
    needs: { extensions: [], files: false, lake: true },
    skipped: [...loaded.skipped, ...skips.list()],
    remarks: [...(loaded.remarks ?? []), ...lake.remarks()],
  }
}

/** Matches up to the path of a single file without hive partitions. */
const ADDS_FILE =
  /^((?:CALL|FROM)\s+ducklake_add_data_files\s*\((?:\s*'[^']*'\s*,){2}\s*)('[^'*?[=]+')(?=\s*[,)])/i

/** A lake may delete the files that are added to it, so it gets a copy. */
function copyAddedFile(
  sql: string,
  stepIndex: number,
): { readonly sql: string; readonly copies: readonly string[] } {
  const [whole = '', before, path] = ADDS_FILE.exec(sql) ?? []
  if (path === undefined) return { sql, copies: [] }
  const copy = `'\${dir:test}/added_${stepIndex}.parquet'`
  return {
    sql: before + copy + sql.slice(whole.length),
    copies: [`COPY (SELECT content FROM read_blob(${path})) TO ${copy} (FORMAT blob)`],
  }
}

/** Brings an ATTACH into the form that test files use: a catalog file, and data in the case's folder. */
function relocateLake(sql: string, dataPaths: string[]): string {
  if (!isLakeAttach(sql)) return sql
  const tokens = significantTokens(sql)
  const open = tokens.findIndex(({ text }) => text === '(')
  const print = ([key, ...rest]: readonly Token[]): string => {
    const value = rest.map(({ text }) => text).join(' ')
    if (!/^DATA_PATH$/i.test(key?.text ?? '')) return `${key?.text} ${value}`
    const folder = value.replace(/\/'$/, "'")
    if (!dataPaths.includes(folder)) dataPaths.push(folder)
    return `DATA_PATH '\${dir:test}/data_${dataPaths.indexOf(folder) + 1}/'`
  }
  const options = (
    open < 0 ? [] : splitAtCommas(tokens.slice(open + 1, findClosingBracket(tokens, open)))
  )
    .filter(([key]) => key && !CONNECTS.test(key.text))
    .map(print)
  // A bare word, or nothing, names a secret.
  const head = sql
    .slice(0, tokens[open]?.start)
    .replace(
      /'(ducklake:)?(\w*)'/i,
      (_, prefix = '', name) => `'${prefix}${name || 'ducklake'}.secret'`,
    )
  return options.length > 0 ? `${head}(${options.join(', ')})` : head
}
