import { type KnownCondition, VERSION_COMPARISONS } from '../core/known.js'
import type { TargetFacts } from '../core/target.js'

const CONDITION = /^(?:(profile|oracle)=([^\s,]+(?:,[^\s,]+)*)|version(<=|>=|!=|<|>|=)(\S+))$/

/** Reads `profile=duckgres,lab version<0.32 oracle=wire`; undefined if a word is not a condition. */
export function readConditions(text: string): readonly KnownCondition[] | undefined {
  const conditions = text.split(/[ \t]+/).map(readCondition)
  return conditions.every((condition) => condition !== undefined) ? conditions : undefined
}

function readCondition(word: string): KnownCondition | undefined {
  const [, about, names, comparison, version = ''] = CONDITION.exec(word) ?? []
  if (about === 'profile' || about === 'oracle') return { about, names: names?.split(',') ?? [] }
  const known = VERSION_COMPARISONS.find((one) => one === comparison)
  return known && parseVersionNumbers(version)
    ? { about: 'version', comparison: known, version }
    : undefined
}

export function printConditions(conditions: readonly KnownCondition[]): string {
  return conditions.map(printCondition).join(' ')
}

function printCondition(condition: KnownCondition): string {
  return condition.about === 'version'
    ? `version${condition.comparison}${condition.version}`
    : `${condition.about}=${condition.names.join(',')}`
}

export interface RunProperties {
  readonly subject: Pick<TargetFacts, 'profile' | 'version'>
  readonly oracles: readonly string[]
}

/**
 * Explains the first condition of a known difference that this run does not meet. Undefined if it
 * meets all.
 */
export function explainUnmetConditions(
  conditions: readonly KnownCondition[],
  run: RunProperties,
): string | undefined {
  return conditions
    .map((condition) => explainUnmetCondition(condition, run))
    .find((why) => why !== undefined)
}

function explainUnmetCondition(condition: KnownCondition, { subject, oracles }: RunProperties) {
  const written = printCondition(condition)
  switch (condition.about) {
    case 'profile':
      if (condition.names.includes(subject.profile)) return undefined
      return `it is for ${written}, and the subject's profile is ${subject.profile}`
    case 'oracle':
      if (condition.names.some((name) => oracles.includes(name))) return undefined
      return `it is for ${written}, and the oracles are ${oracles.join(', ') || 'none'}`
    case 'version': {
      const order = compareVersions(subject.version, condition.version)
      if (order === undefined)
        return `it is for ${written}, and the subject's version "${subject.version}" has no number`
      if (HOLDS[condition.comparison](order)) return undefined
      return `it is for ${written}, and the subject's version is ${subject.version}`
    }
  }
}

const HOLDS = {
  '<': (order: number) => order < 0,
  '<=': (order: number) => order <= 0,
  '=': (order: number) => order === 0,
  '!=': (order: number) => order !== 0,
  '>=': (order: number) => order >= 0,
  '>': (order: number) => order > 0,
} as const

/** `0.9` comes before `0.31`, and `1` equals `1.0`. Text around the first number is ignored. */
export function compareVersions(one: string, other: string): number | undefined {
  const [left, right] = [parseVersionNumbers(one), parseVersionNumbers(other)]
  if (!left || !right) return undefined
  const length = Math.max(left.length, right.length)
  for (let at = 0; at < length; at += 1) {
    const difference = (left[at] ?? 0) - (right[at] ?? 0)
    if (difference !== 0) return difference
  }
  return 0
}

function parseVersionNumbers(version: string): readonly number[] | undefined {
  const found = /\d+(?:\.\d+)*/.exec(version)
  return found?.[0].split('.').map(Number)
}
