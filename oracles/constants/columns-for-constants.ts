import { significantTokens, type Token } from '../../src/building-blocks.js'

/** Two versions of some SQL fragments: with explicitly typed constants, and with columns in their place. */
export interface Replaced {
  readonly withConstants: readonly string[]
  readonly withColumns: readonly string[]
  /** The typed constants, in column order. */
  readonly constants: readonly string[]
}

const INTEGER_MAX = 2 ** 31 - 1
/**
 * Matches the text before a number that is a type parameter, or before a constant that the syntax
 * requires.
 */
const IS_SYNTAX =
  /(?:\b(?:DECIMAL|NUMERIC|VARCHAR|ENUM|BIT)\s*\([^()]*|::\s*\w+(?:\([^()]*\))?(?:\[\d*\])*\[|\b(?:INTERVAL|ESCAPE|DATE|TIME|TIMESTAMP|BY)\s*)$/i

/**
 * Replaces integer and string literals with columns of the relation `one_row`. Returns undefined if
 * there are none.
 */
export function replaceConstantsWithColumns(texts: readonly string[]): Replaced | undefined {
  const constants: string[] = []
  const both = texts.map((text) => {
    let [typed, named, end] = ['', '', 0]
    for (const token of significantTokens(text)) {
      const type = inferConstantType(token, text)
      if (type === undefined) continue
      const between = text.slice(end, token.start)
      const constant = `${token.text}::${type}`
      const known = constants.indexOf(constant)
      const at = known < 0 ? constants.push(constant) - 1 : known
      typed += `${between}(${constant})`
      named += `${between}one_row.c${at}`
      end = token.start + token.text.length
    }
    const rest = text.slice(end)
    return [typed + rest, named + rest] as const
  })
  if (constants.length === 0) return undefined
  return {
    withConstants: both.map(([typed]) => typed),
    withColumns: both.map(([, named]) => named),
    constants,
  }
}

function inferConstantType({ kind, text, start }: Token, all: string): string | undefined {
  const isNumber = kind === 'number' && /^\d+$/.test(text) && Number(text) <= INTEGER_MAX
  const isText = kind === 'string' && text.startsWith("'")
  const isKey = /^\s*:(?!:)/.test(all.slice(start + text.length))
  if ((!isNumber && !isText) || isKey || IS_SYNTAX.test(all.slice(0, start))) return undefined
  return isNumber ? 'INTEGER' : 'VARCHAR'
}
