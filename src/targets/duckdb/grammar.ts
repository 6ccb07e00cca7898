import type { Grammar } from '../../sql/peg/grammar.js'
import { readUsableGrammar } from '../../sql/peg/usable.js'
import { extractDuckDBGrammarText } from './grammar-text.js'

let known: Promise<Grammar | undefined> | undefined

/** DuckDB's own grammar, prepared once in a process; undefined where the library carries no usable one. */
export function duckdbGrammar(): Promise<Grammar | undefined> {
  known ??= extractDuckDBGrammarText().then((text) =>
    text === undefined ? undefined : readUsableGrammar(text),
  )
  return known
}
