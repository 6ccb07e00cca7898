import { stripVTControlCharacters } from 'node:util'
import { tokenize } from '../../../sql/lexer.js'
import { LOOKAHEAD_LENGTH, startsWithSql } from './sql-start.js'

/** Whether a text was copied with a terminal's color codes. In a script's strings and COPY data, they are data. */
export function hasColorCodes(text: string): boolean {
  const head = text.slice(0, LOOKAHEAD_LENGTH)
  if (!head.includes('\x1b')) return false
  if (!startsWithSql(head)) return true
  const [code = ''] = head.split(/\bfrom\s+stdin\b/i, 1)
  return tokenize(code).some(
    ({ kind, text }) => text.includes('\x1b') && !/^(?:string|unterminated)$/.test(kind),
  )
}

/** Also removes the marks that readline wants around a code in a prompt. */
export function removeColorCodes(text: string): string {
  return stripVTControlCharacters(text).replaceAll('\x01', '').replaceAll('\x02', '')
}
