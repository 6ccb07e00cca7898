import { listProtocolFeatures } from '../../cases/features/delivery-features.js'
import { type FunctionNames, readStatements } from '../../cases/features/reading.js'
import { listSyntaxFeatures } from '../../cases/features/statement-features.js'
import { listTypeFeatures } from '../../cases/features/type-features.js'
import { listTypeEdges, readType } from '../../cases/features/type-names.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import type { Plan, Step } from '../../core/plan.js'
import { isKeyword } from '../../sql/keywords.js'
import { significantTokens, wordOf } from '../../sql/lexer.js'
import { readSetting } from '../../sql/setting.js'
import { statementKind } from '../../sql/statement-kind.js'

/**
 * Treats every called name as a function, including the case's own macros, but not keywords as in
 * `FROM (` or `STDIN (`.
 */
const ANY_FUNCTION = {
  has: (name: string) => !isKeyword(name) && !/^std(?:in|out)$/.test(name),
} as unknown as FunctionNames

/**
 * Features that say nothing about the endpoint: comparison rules, parameter positions, and the
 * simple query protocol, which every endpoint supports.
 */
const IRRELEVANT_FEATURE =
  /^compare:|beside others$|^parameter:.* (?:\d|later)$|^delivery:(?:.* )?simple$/

/** Marks a step that fails on the reference. A server may drop connections only at such steps. */
export const FAILS = 'result:error'

/**
 * Lists the features that an endpoint needs for each step of a plan, such as `function:sum`,
 * `cast:HUGEINT` or `clause:SELECT QUALIFY`. The reference's results add result types, such as
 * `result:UUID`.
 */
export function needsOfSteps(
  plan: Plan,
  reference: readonly StepRecord[],
): readonly ReadonlySet<string>[] {
  return plan.steps.map((step, index) => {
    const alone: Plan = { ...plan, steps: [step] }
    const records = reference.slice(index, index + 1)
    const needs = new Set<string>()
    for (const read of readStatements(alone, { records, explained: [] })) {
      for (const features of [
        listSyntaxFeatures(read, ANY_FUNCTION),
        listTypeFeatures(read),
        listProtocolFeatures(read),
      ])
        for (const feature of features) if (!IRRELEVANT_FEATURE.test(feature)) needs.add(feature)
    }
    for (const need of [...listBinaryFeatures(step, needs), ...listSettings(step)]) needs.add(need)
    if (records[0]?.outcomes.at(-1)?.kind === 'error') needs.add(FAILS)
    return needs
  })
}

/** A server may lock one setting and accept others, so a successful SET proves only its own. */
function listSettings(step: Step): readonly string[] {
  if (step.kind !== 'statement' || !/^(?:RE)?SET$/.test(statementKind(step.statement.sql)))
    return []
  const name = wordOf(readSetting(significantTokens(step.statement.sql)).name)
  return name ? [`setting:${name}`] : []
}

/** The features of one executed step. */
export function needsOfStep({ plan, reference }: Evidence, stepIndex: number): ReadonlySet<string> {
  const steps = plan.steps.slice(stepIndex, stepIndex + 1)
  return needsOfSteps({ ...plan, steps }, reference.records.slice(stepIndex))[0] ?? new Set()
}

/** The features that a result column of this type needs. */
export function needsOfResult(type: string, isBinary: boolean): ReadonlySet<string> {
  const parsed = readType(significantTokens(type), 0)
  const edges = parsed ? [...listTypeEdges(parsed)] : []
  return new Set(edges.map((edge) => `${isBinary ? 'binary ' : ''}result:${edge}`))
}

/** Features for types that are sent in binary, because an endpoint may support a type only as text. */
function listBinaryFeatures(step: Step, needs: ReadonlySet<string>): readonly string[] {
  const { results, parameters } = (step.kind === 'statement' && step.statement.wire) || {}
  const kinds = [results && 'result:', parameters && 'parameter:'].filter(
    (kind) => kind !== undefined,
  )
  const typed = [...needs].filter((need) => kinds.some((kind) => need.startsWith(kind)))
  return typed.map((need) => `binary ${need}`)
}

const KINDS: readonly (readonly [RegExp, string])[] = [
  [/^function:(.*)$/, 'the function $1'],
  [/^call:(.*) over$/, '$1 as a window function'],
  [/^call:(.*)$/, 'a call to $1'],
  [/^binary result:(.*)$/, 'results of type $1 in binary'],
  [/^binary parameter:(.*)$/, 'parameters of type $1 in binary'],
  [/^parameter:(.*)$/, 'parameters of type $1'],
  [/^(?:column|cast):(.*)$/, 'the type $1'],
  [/^result:(.*)$/, 'results of type $1'],
  [/^operator:(.*)$/, 'the operator $1'],
  [/^clause:(\S+) (.*)$/, '$2 in $1'],
  [/^statement:(.*)$/, '$1'],
  [/^setting:(.*)$/, 'the setting $1'],
  [/^delivery:(.*)$/, 'protocol mode $1'],
  [/^wire:(.*)$/, 'protocol mode $1'],
]

/**
 * Describes the most likely cause among several unproven features. For example, a function ranks
 * above the kind of statement that calls it. Equally likely features are all named.
 */
export function describeLikelyCause(needs: ReadonlySet<string>): string {
  for (const [pattern, words] of KINDS) {
    const found = [...needs].filter((need) => pattern.test(need))
    const names = new Set(found.map((need) => need.replace(pattern, words)))
    if (names.size === 0) continue
    // The feature may work in another protocol mode, so an unproven mode is part of the reason.
    const mode = [...needs].find((need) => need.startsWith('delivery:'))
    if (mode) names.add(mode.replace('delivery:', 'protocol mode '))
    return [...names].join(' with ')
  }
  return 'it'
}
