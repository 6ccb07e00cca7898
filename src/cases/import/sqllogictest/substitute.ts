import type { LoopVariables } from './conditions.js'

export interface SqlLogicEnvironment {
  /** The file's name within its suite, such as `test/sql/insert.test`. */
  readonly testName: string
  /** The folder that contains `data/`, without a trailing slash; undefined if it is not known. */
  readonly repository: string | undefined
  /** Environment variables, and those that `test-env` sets. */
  readonly environment: ReadonlyMap<string, string>
  /** Returns a different value for each call. */
  readonly nextUuid: () => string
}

/** The folder for the files that a test creates. */
export const TEST_DIRECTORY = '${dir:test}'
/** Replaces the repository's path if it is not known. A text that contains this cannot be executed. */
export const UNKNOWN_REPOSITORY = '__UNKNOWN_REPOSITORY__'
/** Replaces the path of DuckDB's build folder, which is never available. */
export const BUILD_DIRECTORY = '__BUILD_DIRECTORY__'

/** Replaces the keywords and variables of DuckDB's runner, in the runner's order. */
export function replaceKeywords(text: string, surroundings: SqlLogicEnvironment): string {
  if (!/[{_]/.test(text)) return text
  const { testName, environment } = surroundings
  const repository = surroundings.repository ?? UNKNOWN_REPOSITORY
  let replaced = text
  for (const [name, value] of [...environment, ...listBuiltInVariables(surroundings, repository)]) {
    replaced = replaceVariable(replaced, name, value)
  }
  if (replaced.includes('{UUID}')) replaced = replaced.replaceAll('{UUID}', surroundings.nextUuid())
  return replaced
    .replaceAll('{TEST_DIR}', TEST_DIRECTORY)
    .replaceAll('__TEST_DIR__', TEST_DIRECTORY)
    .replaceAll('{BASE_TEST_NAME}', testName.replaceAll('/', '_'))
    .replaceAll('__WORKING_DIRECTORY__', repository)
}

function listBuiltInVariables(
  { testName }: SqlLogicEnvironment,
  repository: string,
): readonly [string, string][] {
  return [
    ['WORKING_DIR', repository],
    ['DATA_DIR', `${repository}/data`],
    ['TEMP_DIR', TEST_DIRECTORY],
    ['CATALOG_DIR', `${TEST_DIRECTORY}/catalog`],
    ['BUILD_DIR', BUILD_DIRECTORY],
    ['TEST_NAME', testName],
    ['TEST_NAME__NO_SLASH', testName.replaceAll('/', '_')],
  ]
}

export function replaceVariables(text: string, variables: LoopVariables): string {
  if (variables.size === 0 || !text.includes('{')) return text
  let replaced = text
  for (const [name, value] of variables) replaced = replaceVariable(replaced, name, value)
  return replaced
}

/** Splits a tuple: `foreach a,b 1,2` sets two variables per iteration. */
export function splitVariables(
  name: string,
  value: string,
): readonly (readonly [string, string])[] {
  if (!name.includes(',')) return [[name, value]]
  const values = value.split(',')
  return name.split(',').map((part, index) => [part, values[index] ?? ''] as const)
}

/** `${name}` is the older spelling of `{name}`. */
function replaceVariable(text: string, name: string, value: string): string {
  if (!text.includes(`{${name}}`)) return text
  return text.replaceAll(`\${${name}}`, () => value).replaceAll(`{${name}}`, () => value)
}
