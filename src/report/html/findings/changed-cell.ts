import { excerptDeep } from '../../excerpts.js'
import { splitAtInvisibleChars, type VisiblePart } from '../../visible.js'
import { renderEscapedLine, renderVisiblePart } from '../parts.js'
import { type Html, html } from '../template.js'

/** Cells that share fewer characters than this are easy to compare without help. */
const SHARED_MIN = 12
/** The number of equal characters shown before and after the difference. */
const CONTEXT_MAX = 80
const CHANGED_MAX = 240

/**
 * Renders a cell that differs from `opposite`. If both are long and similar, it underlines the
 * differing characters and shortens the rest, so that a difference deep in a value stays visible.
 */
export function renderChangedCell(text: string, opposite = ''): Html {
  // The logs of earlier versions hold whole values.
  const { actual, expected } = excerptDeep({ actual: text, expected: opposite })
  const [own, other] = [splitCharacters(actual), splitCharacters(expected)]
  const start = countShared(own, other)
  const tail = countShared(own.slice(start).reverse(), other.slice(start).reverse())
  if (start + tail < SHARED_MIN) return renderEscapedLine(actual)
  const end = own.length - tail
  const before = own.slice(Math.max(0, start - CONTEXT_MAX), start).map(renderVisiblePart)
  const changed = renderClipped(own.slice(start, end), CHANGED_MAX)
  const after = renderClipped(own.slice(end), CONTEXT_MAX)
  return html`${start > CONTEXT_MAX && '…'}${before}${end > start && html`<u>${changed}</u>`}${after}`
}

/** Splits a text into code points. An escape for an invisible character stays in one piece. */
function splitCharacters(line: string): readonly VisiblePart[] {
  return splitAtInvisibleChars(line).flatMap((part) =>
    part.escaped ? part : [...part.text].map((text) => ({ text, escaped: false })),
  )
}

function countShared(one: readonly VisiblePart[], other: readonly VisiblePart[]): number {
  const index = one.findIndex(({ text }, at) => text !== other[at]?.text)
  return index < 0 ? one.length : index
}

function renderClipped(characters: readonly VisiblePart[], max: number): Html {
  return html`${characters.slice(0, max).map(renderVisiblePart)}${characters.length > max && '…'}`
}
