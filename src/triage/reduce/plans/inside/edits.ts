import { tokenize } from '../../../../sql/lexer.js'
import type { SyntaxTree } from '../../../../sql/peg/parse.js'
import type { TokenRange } from '../../../../sql/peg/tree.js'
import { getCharacterRange } from '../../../../sql/peg/tree.js'
import { applyTextEdits, type TextEdit } from '../../../../sql/text-edits.js'

/** Applies the edits and normalizes whitespace. */
export function applyEditsAndFormat(sql: string, edits: readonly TextEdit[]): string {
  const apart = edits.map((edit) => ({ ...edit, text: ` ${edit.text} ` }))
  return formatSqlOnOneLine(applyTextEdits(sql, apart))
}

const NO_SPACE_BEFORE = /^(?:[,;)\].]|::)$/
const NO_SPACE_AFTER = /^(?:[([.]|::)$/

/** Formats SQL on one line without comments. Tokens that had no space between them stay adjacent. */
export function formatSqlOnOneLine(sql: string): string {
  let text = ''
  let before = ''
  let hasGap = false
  for (const token of tokenize(sql)) {
    if (token.kind === 'whitespace' || token.kind === 'comment') {
      hasGap = true
      continue
    }
    const isTight = NO_SPACE_BEFORE.test(token.text) || NO_SPACE_AFTER.test(before)
    text += hasGap && before !== '' && !isTight ? ` ${token.text}` : token.text
    before = token.text
    hasGap = false
  }
  return text
}

export function replaceRange(tree: SyntaxTree, range: TokenRange, text = ''): TextEdit {
  return { ...getCharacterRange(tree, range), text }
}
