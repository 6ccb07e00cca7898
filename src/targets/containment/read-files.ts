import { quoteString } from '../../sql/identifiers.js'
import { type Token, wordOf } from '../../sql/lexer.js'
import type { ParsedStatement } from '../../sql/names/statement-facts.js'
import { isRemotePath, type ReadPath, readPaths } from '../../sql/read-paths.js'
import { parseStringLiteral } from '../../sql/string-value.js'
import type { CaseNames } from './case-names.js'
import type { TokenEdits } from './default-schema.js'
import type { FileEdits } from './files.js'

/**
 * Which sides get copies of the user's files. With `none`, every side is a server that reads its
 * own file system.
 */
export type FileCopies = 'all' | 'some' | 'none'

/** DuckDB's spelling of FROM STDIN. A read takes the input away from the server, or waits for it forever. */
const STREAM_PATH = /^\/(?:dev\/(?:std(?:in|out|err)|tty|fd\/)|proc\/[^/]+\/fd\/)/

/** Points reads at the files that the case wrote, and rejects those that only one side could serve. */
export function redirectReads(
  sql: string,
  statement: ParsedStatement,
  { names, copies = 'none' }: { readonly names: CaseNames; readonly copies?: FileCopies },
): FileEdits {
  const [{ tokens }, { files }] = [statement, names]
  const edits: TokenEdits = new Map()
  const unquoted = copies === 'none' ? [] : findUnquotedFiles(statement, names)
  const replace = ({ start, end }: ReadPath, path: string): void => {
    for (const [at, token] of tokens.entries())
      if (token.start >= start && token.start < end)
        edits.set(at, token.start === start ? quoteString(path) : '')
  }
  for (const read of unquoted) replace(read, read.path)
  for (const read of [...readPaths(sql), ...unquoted]) {
    const { path, kind } = read
    if (kind === 'database') continue
    const own = files.find(path)
    if (own !== undefined) replace(read, own)
    else if (STREAM_PATH.test(path)) return { refused: "it reads the server's own input" }
    else if (copies !== 'none' && isRemotePath(path))
      return { refused: 'it reads a remote file; download the file and use its local path' }
    else if (copies === 'some')
      return {
        refused: 'it reads a local file that the server does not have (--subject-files shares it)',
      }
  }
  for (const [at, { kind, text }] of files.isEmpty ? [] : tokens.entries()) {
    const own = kind === 'string' && isPassedOn(tokens, at) && files.find(parseStringLiteral(text))
    if (own) edits.set(at, quoteString(own))
  }
  return { edits }
}

/** DuckDB reads `FROM sales.csv` as a file if there is no such table. */
function findUnquotedFiles(
  { tokens, facts }: ParsedStatement,
  { places }: CaseNames,
): readonly ReadPath[] {
  return (facts?.names ?? []).flatMap((name) => {
    if (name.kind !== 'table' || name.use !== 'reads' || name.end - name.start < 3) return []
    const parts = tokens.slice(name.start, name.end)
    const path = parts.map(({ text }) => text).join('')
    const extension = /^\S+\.(csv|tsv|parquet|(?:nd)?jsonl?)(?:\.gz)?$/i.exec(path)?.[1]
    if (extension === undefined || /["$]/.test(path) || places.has(extension.toLowerCase()))
      return []
    return { path, start: parts[0]?.start ?? 0, end: (parts.at(-1)?.start ?? 0) + 1, kind: 'data' }
  })
}

/** Whether a file name goes to a variable, a prepared statement or a table macro, which may read it. */
function isPassedOn(tokens: readonly Token[], at: number): boolean {
  if (!/\.\w+'$/.test(tokens[at]?.text ?? '')) return false
  if (wordOf(tokens[1]) === 'VARIABLE' || wordOf(tokens[0]) === 'EXECUTE') return true
  return (
    tokens[at - 1]?.text === '(' &&
    /^(?:FROM|JOIN)$/.test(wordOf(tokens[at - 3])) &&
    wordOf(tokens[at - 2]) !== 'VALUES'
  )
}
