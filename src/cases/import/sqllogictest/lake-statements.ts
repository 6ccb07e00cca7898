import { findClosingBracket, splitAtCommas } from '../../../sql/brackets.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { getTokenEnd, significantTokens, type Token } from '../../../sql/lexer.js'
import { splitStatements } from '../../../sql/split.js'
import { parseStringLiteral } from '../../../sql/string-value.js'
import { applyTextEdits, type TextEdit } from '../../../sql/text-edits.js'
import { buildDatabasePlaceholder } from '../../../targets/containment/case-names.js'
import { findLakeHazard } from '../../../targets/containment/lake-client.js'

/** `skip` skips only this statement. `leave` also skips the rest of the file. */
export type AdaptedStatement =
  | { readonly kind: 'send'; readonly sql: string }
  | { readonly kind: 'skip' | 'leave'; readonly because: string }

/** The secret with which a lake target locates the catalog of a case. */
const CASE_LAKE = "'ducklake:${db:lake}'"
const METADATA_PREFIX = '__ducklake_metadata_'
const CATALOG_OPTIONS = /^(?:METADATA_(?:CATALOG|SCHEMA)|META_TYPE)$/i

/**
 * Moves the catalog of a test file's first lake to the target. The metadata database reaches every schema of the
 * endpoint, so it keeps a name that the file does not know, and only references to the catalog's tables are mapped to it.
 */
export class LakeStatements {
  private first: { readonly catalog: string; dataPath: string | undefined } | undefined
  private readonly others = new Set<string>()
  /** Maps the file's name for each metadata database to the real qualifier of its tables. */
  private readonly metadata = new Map<string, string>()

  /** Whether a lake has its catalog on the target. */
  get isAttached(): boolean {
    return this.first !== undefined
  }

  remarks(): readonly string[] {
    return this.others.size === 0
      ? []
      : ['only the first lake has its catalog on the subject; the others use local files']
  }

  adapt(sql: string): AdaptedStatement {
    const edits: TextEdit[] = []
    for (const { text, start, end } of splitStatements(sql)) {
      const tokens = significantTokens(text)
      const because = findLakeHazard(tokens)
      if (because !== undefined) return { kind: 'leave', because }
      const isAttach = /^attach$/i.test(tokens[0]?.text ?? '')
      edits.push({
        start,
        end,
        text: isAttach ? this.attach(text, tokens) : this.mapMetadata(text, tokens),
      })
    }
    return { kind: 'send', sql: applyTextEdits(sql, edits) }
  }

  private attach(sql: string, tokens: readonly Token[]): string {
    const at = tokens.findIndex(({ kind }) => kind === 'string')
    const path = tokens[at]
    const open = tokens.findIndex(({ text }) => text === '(')
    const options =
      open < 0 ? [] : splitAtCommas(tokens.slice(open + 1, findClosingBracket(tokens, open)))
    const find = (name: string) => options.find(([key]) => key?.text.toUpperCase() === name)
    const readOption = (name: string) =>
      find(name)?.[1]
        ?.text.replaceAll(/^['"]|['"]$/g, '')
        .toLowerCase()
    if (!path || !(/^'ducklake:/i.test(path.text) || readOption('TYPE') === 'ducklake')) return sql
    const location = parseStringLiteral(path.text).replace(/^ducklake:/i, '')
    // A bare word names a secret of the file.
    if (/^\w*$/.test(location)) return sql
    const print = (option: readonly Token[]) =>
      sql.slice(option[0]?.start, getTokenEnd(option.at(-1)))
    const dataPath = find('DATA_PATH')
    const catalog = `${location} ${readOption('METADATA_SCHEMA')}`
    this.first ??= { catalog, dataPath: undefined }
    const isFirst = this.first.catalog === catalog
    if (isFirst) this.first.dataPath ??= dataPath && print(dataPath)
    else this.others.add(catalog)
    const alias = /^as$/i.test(tokens[at + 1]?.text ?? '')
      ? (tokens[at + 2]?.text ?? '')
      : `"${/([^/:."]*)[^/:]*$/.exec(location)?.[1]}"`
    const name = normalizeIdentifier(alias)
    this.metadata.set(
      readOption('METADATA_CATALOG') ?? METADATA_PREFIX + name,
      `"${METADATA_PREFIX}${buildDatabasePlaceholder(name)}".${isFirst ? '${schema}' : 'main'}`,
    )
    const kept = options
      .filter(([key]) => key && !CATALOG_OPTIONS.test(key.text) && !/^type$/i.test(key.text))
      .map(print)
    // The secret has its own data path, which would contradict the one stored in the catalog.
    if (isFirst && !dataPath && this.first.dataPath) kept.push(this.first.dataPath)
    const target = isFirst
      ? CASE_LAKE
      : `'ducklake:\${dir:test}/lake_${[...this.others].indexOf(catalog) + 2}.db'`
    return `${sql.slice(0, path.start)}${target} AS ${alias}${kept.length > 0 ? ` (${kept.join(', ')})` : ''}`
  }

  /** Maps `meta.ducklake_table` and `meta.main.ducklake_table`. */
  private mapMetadata(sql: string, tokens: readonly Token[]): string {
    const nameAt = (at: number): string => normalizeIdentifier(tokens[at]?.text)
    const edits = tokens.flatMap(({ start }, at): TextEdit[] => {
      const text = this.metadata.get(nameAt(at))
      if (text === undefined || nameAt(at + 1) !== '.' || nameAt(at - 1) === '.') return []
      const last = nameAt(at + 3) === '.' ? at + 2 : at
      return nameAt(last + 2).startsWith('ducklake_')
        ? [{ start, end: getTokenEnd(tokens[last]), text }]
        : []
    })
    return applyTextEdits(sql, edits)
  }
}
