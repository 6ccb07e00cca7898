import { UsageError } from '../../core/errors.js'
import { addPostgresSyntax } from '../../sql/dialect-grammar.js'
import { StatementReader } from '../../sql/names/statement-facts.js'
import { readUsableGrammar } from '../../sql/peg/usable.js'
import { extractDuckDBGrammarText, VERSION_WITH_GRAMMAR } from '../duckdb/grammar-text.js'

let sharedReader: Promise<StatementReader> | undefined

/**
 * Returns the statement reader that all targets in a process share. Throws UsageError if DuckDB
 * ships no grammar.
 */
export function getSharedStatementReader(): Promise<StatementReader> {
  sharedReader ??= createReader()
  return sharedReader
}

async function createReader(): Promise<StatementReader> {
  const text = await extractDuckDBGrammarText()
  const grammar = text === undefined ? undefined : readUsableGrammar(addPostgresSyntax(text))
  if (grammar) return new StatementReader(grammar)
  throw new UsageError(
    'The installed DuckDB does not include its SQL grammar, which goldeneye needs to tell what a statement changes.',
    `Pin @duckdb/node-api to ${VERSION_WITH_GRAMMAR} with an override in your package.json, and install again.`,
  )
}
