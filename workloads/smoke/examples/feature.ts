export const FEATURE_KINDS = [
  'statement',
  'clause',
  'type',
  'function',
  'aggregate',
  'table function',
] as const

export type FeatureKind = (typeof FEATURE_KINDS)[number]

export interface FeatureExample {
  /**
   * Written in SQL that most servers support. If the setup fails, the example says nothing about
   * the feature itself.
   */
  readonly setup?: readonly string[]
  readonly sql: string
  /** A follow-up statement. Its success or failure is visible in the result of the `shows` query. */
  readonly tries?: string
  readonly shows?: string
  /** Removes what might outlive the session, on servers that reuse sessions or misunderstand DETACH. */
  readonly undo?: readonly string[]
  /** If set, only success and the column names and types are compared, for this reason. */
  readonly looseBecause?: string
}

export interface Feature {
  readonly kind: FeatureKind
  readonly name: string
  readonly example: FeatureExample | { readonly notAsked: string }
}

export type FeatureExamples = Readonly<Record<string, Feature['example']>>

type Texts = Readonly<Record<string, string>>

/** Builds single-statement examples with a shared setup. */
export function buildSingleStatementExamples(
  all: Texts,
  setup?: readonly string[],
): FeatureExamples {
  const examples = Object.entries(all).map(([name, sql]) => [
    name,
    { ...(setup && { setup }), sql },
  ])
  return Object.fromEntries(examples)
}

export const T = [
  "CREATE TABLE t AS SELECT * FROM (VALUES (1, 'a'), (2, 'b'), (3, 'c')) AS r(i, v)",
] as const

/**
 * Builds examples whose effect is visible in table t. The text after `; ` becomes the follow-up
 * statement.
 */
export function buildTableExamples(
  setup: readonly string[] | undefined,
  all: Texts,
  shows = 'SELECT * FROM t',
): FeatureExamples {
  const examples = Object.entries(all).map(([name, text]): [string, FeatureExample] => {
    const [sql = '', tries] = text.split('; ')
    return [name, { ...(setup && { setup }), sql, ...(tries !== undefined && { tries }), shows }]
  })
  return Object.fromEntries(examples)
}

/** Returns the script that reproduces the behavior in an empty schema. */
export function printExampleScript({ setup = [], sql, tries, shows }: FeatureExample): string {
  return [...setup, sql, tries, shows]
    .flatMap((one) => (one === undefined ? [] : `${one};`))
    .join(' ')
}
