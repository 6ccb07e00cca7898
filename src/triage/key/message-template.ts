import { type Plan, statementsOf } from '../../core/plan.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { isKeyword } from '../../sql/keywords.js'
import { significantTokens } from '../../sql/lexer.js'

const identifiers = new WeakMap<Plan, ReadonlySet<string>>()

/**
 * Returns the first line of an error message without quoted text, numbers, addresses and the plan's
 * identifiers. For example, `Table with name t0 does not exist!` and the same message about t1
 * share a template.
 */
export function buildMessageTemplate(message: string, plan?: Plan): string {
  const names = plan && identifiers.getOrInsertComputed(plan, () => collectPlanIdentifiers(plan))
  const [line = ''] = message.trimStart().split('\n', 1)
  return (
    line
      .replaceAll(/"[^"]*"|'[^']*'/g, '_')
      .replaceAll(/\$\{[^{}]*\}|\b0x[\da-f]{8,}/g, '_')
      // The lookbehind keeps the s in "DuckDB's" from matching a column named s.
      .replaceAll(/(?<!\p{L}')[\p{L}_][\p{L}\p{N}_]*/gu, (word) =>
        names?.has(word.toLowerCase()) ? '_' : word,
      )
      .replaceAll(/\d[\d.,]*/g, 'n')
  )
}

/** `_` matches any word, because a column called `name` also turns "the given name" into "the given _". */
export function isSameTemplate(one: string, other: string): boolean {
  const [ours = [], theirs = []] = [one, other].map((text) => text.split(/([\p{L}\p{N}_]+)/u))
  const isSame = (word: string, at: number) =>
    word === theirs[at] || [word, theirs[at]].includes('_')
  return ours.length === theirs.length && ours.every(isSame)
}

function collectPlanIdentifiers(plan: Plan): ReadonlySet<string> {
  const tokens = statementsOf(plan).flatMap(({ sql }) => significantTokens(sql))
  const names = tokens.filter(
    ({ kind, text }) => kind === 'quoted-identifier' || (kind === 'word' && !isKeyword(text)),
  )
  return new Set(names.map(({ text }) => normalizeIdentifier(text)))
}
