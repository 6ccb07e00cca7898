import type { Step } from './plan.js'

/**
 * The formats in which values can arrive, other than a text result. Servers have separate code, and
 * separate bugs, for each.
 */
export const VALUE_FORMATS = ['binary', 'copy'] as const
export type ValueFormat = (typeof VALUE_FORMATS)[number]

export function formatOf(step: Step | undefined): ValueFormat | undefined {
  if (step?.kind !== 'statement') return undefined
  const { delivery, wire } = step.statement
  if (delivery === 'copy') return 'copy'
  return wire?.results === 'binary' || wire?.formats?.includes('1') ? 'binary' : undefined
}

/** A symptom, and the value format in which it appears. */
export interface ValueSymptom {
  readonly shows: string
  readonly format?: ValueFormat
}

/** Example: `DATE: a value became no value (binary)`. */
export function formatValueSymptom({ shows, format }: ValueSymptom): string {
  return format ? `${shows} (${format})` : shows
}

export function parseValueSymptom(text: string): ValueSymptom {
  const format = VALUE_FORMATS.find((one) => text.endsWith(` (${one})`))
  return { shows: format ? text.slice(0, text.lastIndexOf(' (')) : text, format }
}
