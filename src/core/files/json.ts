import JSON5 from 'json5'
import { NESTING_MAX } from '../limits.js'

/**
 * JSON.parse for untrusted input. Rejects deep nesting, which would overflow the stack of code that
 * walks the value.
 */
export function parseJson(text: string): unknown {
  rejectDeepNesting(text)
  return JSON.parse(text)
}

/**
 * Like `parseJson`, but accepts JSON5 (comments, trailing commas) for files that users edit. Its
 * error has a `lineNumber`.
 */
export function parseEditedJson(text: string): unknown {
  rejectDeepNesting(text)
  return JSON5.parse(text)
}

/** Describes why parsing failed and where, without quoting the text. */
export function describeJsonError(error: unknown): string {
  if (error instanceof NestingTooDeep) return `is nested more than ${NESTING_MAX} levels deep`
  const { lineNumber: line } = error as { readonly lineNumber?: number }
  return `is not valid JSON${line ? ` (line ${line})` : ''}`
}

class NestingTooDeep extends Error {}

function rejectDeepNesting(text: string): void {
  const sign = /[[{\]}"]/g
  let depth = 0
  for (let found = sign.exec(text); found; found = sign.exec(text)) {
    const [one] = found
    if (one === '"') sign.lastIndex = findStringEnd(text, found.index)
    else depth += one === '[' || one === '{' ? 1 : -1
    if (depth > NESTING_MAX) throw new NestingTooDeep()
  }
}

function findStringEnd(text: string, start: number): number {
  const sign = /["\\]/g
  sign.lastIndex = start + 1
  for (let found = sign.exec(text); found; found = sign.exec(text)) {
    if (found[0] === '"') return sign.lastIndex
    sign.lastIndex += 1
  }
  return text.length
}
