import type { Evidence } from '../core/history.js'
import { isSuccess } from '../core/outcome.js'
import { type Plan, statementAt, statementsOf } from '../core/plan.js'
import { normalizeIdentifier } from '../sql/identifiers.js'
import { significantTokens, wordOf } from '../sql/lexer.js'
import { changesSearchPath } from '../sql/setting.js'
import { splitStatements } from '../sql/split.js'
import { statementKind } from '../sql/statement-kind.js'
import { readTarget } from '../sql/statement-target.js'

/** The table that a step writes. Only the schemas and databases that the case creates tell tables apart. */
export interface TableIdentity {
  readonly name: string
  /** The schemas and databases that contain it. */
  readonly certain: readonly string[]
  /** Those that may contain it, because they were on its session's search path. */
  readonly possible: readonly string[]
}

export function mayBeSameTable(one: TableIdentity, other: TableIdentity): boolean {
  return (
    one.name === other.name &&
    one.certain.every((name) => other.possible.includes(name)) &&
    other.certain.every((name) => one.possible.includes(name))
  )
}

export function identifyTarget(
  { plan, subject: { records } }: Pick<Evidence, 'plan' | 'subject'>,
  stepIndex: number,
): TableIdentity | undefined {
  const target = readTarget(statementAt(plan, stepIndex)?.sql ?? '')
  if (!target) return undefined
  const created = listCreatedContainers(plan)
  const listContainers = (text: string): readonly string[] =>
    (text.match(NAME) ?? [])
      .map(normalizeIdentifier)
      .filter((name) => created.has(name) || /^\$\{(?:schema|db):/.test(name))
  const moves = records
    .slice(0, stepIndex)
    .filter((one) => one.session === records[stepIndex]?.session && one.outcomes.every(isSuccess))
    .flatMap((one) => splitStatements(statementAt(plan, one.stepIndex)?.sql ?? ''))
    .flatMap(({ text }) => (changesSearchPath(text) ? text : []))
  const qualifier = target.text.slice(0, -target.last.length)
  const path = moves.at(-1) ?? ''
  const certain = listContainers(qualifier || (path.includes(',') ? '' : path))
  return { name: target.name, certain, possible: [...certain, ...moves.flatMap(listContainers)] }
}

/** Also finds the names within a string, as in `SET search_path = 's1'`. */
const NAME = /\$\{[^{}]*\}|"(?:[^"]|"")[^"]*(?:""[^"]*)*"|[\p{L}\p{N}_]+/gu
/** These name the case's own schema. */
const HOME_SCHEMAS = ['main', 'public']

function listCreatedContainers(plan: Plan): ReadonlySet<string> {
  const texts = statementsOf(plan).flatMap(({ sql }) => splitStatements(sql))
  const names = texts.flatMap(({ text }) => {
    const kind = statementKind(text)
    if (kind === 'CREATE SCHEMA') return readTarget(text)?.name ?? []
    const tokens = kind === 'ATTACH' ? significantTokens(text) : []
    const alias = tokens.find((_, at) => wordOf(tokens[at - 1]) === 'AS')
    return alias ? normalizeIdentifier(alias.text) : []
  })
  return new Set(names.filter((name) => !HOME_SCHEMAS.includes(name)))
}
