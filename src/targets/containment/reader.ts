import { UsageError } from '../../core/errors.js'
import { shortHash } from '../../core/short-hash.js'
import { addPostgresSyntax } from '../../sql/dialect-grammar.js'
import { StatementReader } from '../../sql/names/statement-facts.js'
import { readUsableGrammar } from '../../sql/peg/usable.js'
import { extractDuckDBGrammarText, VERSION_WITH_GRAMMAR } from '../duckdb/grammar-text.js'
import { REVIEWED_SYNTAX } from './reviewed-syntax.js'

let sharedReader: Promise<StatementReader> | undefined

/**
 * Returns the statement reader that all targets in a process share. Throws UsageError if DuckDB
 * ships no grammar.
 */
export function getSharedStatementReader(): Promise<StatementReader> {
  sharedReader ??= extractDuckDBGrammarText().then(createStatementReader)
  return sharedReader
}

export function getSyntaxFingerprint(alternative: string): string {
  return shortHash(alternative, 8)
}

/**
 * The guard finds names by the rules that contain them, so a new or changed rule could hide one. The reader therefore
 * marks all syntax that has not been reviewed, and the guard does not send it.
 */
export function createStatementReader(text: string | undefined): StatementReader {
  const reviewed = new Set(REVIEWED_SYNTAX.split(/\s/))
  const isNew = (alternative: string): boolean => !reviewed.has(getSyntaxFingerprint(alternative))
  const grammar = text && readUsableGrammar(addPostgresSyntax(text), isNew)
  if (grammar) return new StatementReader(grammar)
  throw new UsageError(
    'The installed DuckDB does not include its SQL grammar, which goldeneye needs to tell what a statement changes.',
    `Pin @duckdb/node-api to ${VERSION_WITH_GRAMMAR} with an override in your package.json, and install again.`,
  )
}
