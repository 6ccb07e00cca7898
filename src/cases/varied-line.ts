import type { VariationMarks } from '../core/statement.js'

/** Parses the value of `@varied`: names, and then any omitted SQL as a JSON string. Returns undefined if it is malformed. */
export function readVaried(value: string): VariationMarks | undefined {
  const [, words, quoted] = /^([\w-]+(?: [\w-]+)*)(?: (".*"))?$/s.exec(value) ?? []
  if (words === undefined) return undefined
  try {
    return { names: words.split(' '), ...(quoted && { omitted: JSON.parse(quoted) as string }) }
  } catch {
    return undefined // The caller reports the expected syntax.
  }
}

export function printVaried({ names, omitted }: VariationMarks): string {
  return [...names, ...(omitted === undefined ? [] : [JSON.stringify(omitted)])].join(' ')
}
