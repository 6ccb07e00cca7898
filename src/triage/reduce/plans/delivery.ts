import {
  mapStatements,
  type Plan,
  type SessionSpec,
  type Step,
  statementAt,
} from '../../../core/plan.js'
import {
  type Delivery,
  statement as plainStatement,
  type Statement,
  type WireForm,
} from '../../../core/statement.js'
import { dropOriginal } from '../../../sql/original.js'
import { inlineParametersAsLiterals } from '../../../sql/parameters.js'
import { splitStatements } from '../../../sql/split.js'
import type { Search } from './search.js'
import { minimizeByChunks } from './sweep.js'

/** Tries each protocol mode simplification on all statements together, then on as many as possible. */
export async function simplifyDelivery(search: Search): Promise<void> {
  await simplifyNodes(search)
  for (const { change } of SIMPLIFICATIONS) {
    const { plan } = search
    const indices = listChangedSteps(plan, change)
    if (indices.length === 0 || (await search.attempt(applyChange(plan, indices, change)))) continue
    await minimizeByChunks(search, indices, (kept) => {
      const others = indices.filter((index) => !kept.includes(index))
      return applyChange(plan, others, change)
    })
  }
}

/**
 * Tries `SELECT 0` in place of a simple query between two statements that use other protocol modes.
 * A server may close a prepared statement on any simple query. The query's text is then irrelevant,
 * and the reduced case must not suggest otherwise.
 */
export async function simplifyBetween(search: Search): Promise<void> {
  for (let index = 1; index < search.plan.steps.length - 1; index += 1) {
    const { plan } = search
    const [before, own, after] = [-1, 0, 1].map((by) => statementAt(plan, index + by)?.delivery)
    if (own !== 'simple' || !before || !after || before === own || after === own) continue
    await search.attempt(applyChange(plan, [index], () => plainStatement('SELECT 0')))
  }
}

export function* listSimplerModePlans(plan: Plan) {
  for (const { name, node } of plan.sessions) {
    if (node !== 'any')
      yield { what: `with session ${name} on any node`, plan: moveToAnyNode(plan, name) }
  }
  for (const { what, change } of SIMPLIFICATIONS) {
    for (const index of listChangedSteps(plan, change)) {
      yield { what: `with step ${index + 1} ${what}`, plan: applyChange(plan, [index], change) }
    }
  }
}

type Change = (statement: Statement, session?: SessionSpec) => Statement

const SIMPLIFICATIONS: readonly { readonly what: string; readonly change: Change }[] = [
  { what: 'without its PostgreSQL variant', change: dropPostgresVariant },
  { what: 'without idle time', change: dropWireOption('idleMs') },
  { what: 'with the usual COPY syntax', change: dropWireOption('syntax') },
  { what: 'without @waits', change: ({ waits, ...statement }) => statement },
  { what: 'without @protocol', change: ({ protocolTest, ...statement }) => statement },
  { what: 'as a simple query with literals', change: toSimpleWithLiterals },
  { what: 'without parameters', change: inlineParameters },
  { what: 'as a simple query', change: trySimpleProtocol },
  { what: 'without @same', change: dropSameLabel },
  {
    what: 'with default protocol options',
    change: (statement) => replaceWireOptions(statement, {}),
  },
  { what: 'as a simple query of the same client', change: trySimpleClientQuery },
  { what: 'as an extended query', change: tryExtendedProtocol },
  { what: 'with its portal read to the end', change: dropWireOption('abandon') },
  { what: 'without a fetch size', change: dropWireOption('fetchRows') },
  { what: 'with the usual messages', change: dropWireOption('messages') },
  { what: 'with one format', change: dropWireOption('formats') },
  { what: 'with one parameter format', change: dropWireOption('bound') },
  { what: 'with typed parameters', change: dropWireOption('declared') },
  { what: 'with results as text', change: dropWireOption('results') },
  { what: 'with parameters as text', change: dropWireOption('parameters') },
  { what: 'with one Sync', change: dropWireOption('sync') },
  { what: 'executed', change: dropWireOption('describeOnly') },
  { what: 'without a cancel', change: dropWireOption('cancelAfterMs') },
]

async function simplifyNodes(search: Search): Promise<void> {
  const { plan } = search
  const chosen = plan.sessions.filter(({ node }) => node !== 'any').map(({ name }) => name)
  if (chosen.length === 0 || (await search.attempt(moveToAnyNode(plan, ...chosen)))) return
  for (const name of chosen) await search.attempt(moveToAnyNode(search.plan, name))
}

function moveToAnyNode(plan: Plan, ...names: readonly string[]): Plan {
  const sessions = plan.sessions.map(
    (session): SessionSpec =>
      names.includes(session.name) ? { ...session, node: 'any' } : session,
  )
  return { ...plan, sessions }
}

function listChangedSteps({ sessions, steps }: Plan, change: Change): readonly number[] {
  return [...steps.entries()].flatMap(([index, step]) => {
    if (step.kind !== 'statement') return []
    const { statement } = step
    const session = sessions.find(({ name }) => name === step.session)
    const plainer = change(statement, session)
    // The change alters the SQL but not the statement's PostgreSQL variant, so the two would no longer match.
    if (statement.postgres !== undefined && plainer.sql !== statement.sql) return []
    return JSON.stringify(plainer) === JSON.stringify(statement) ? [] : [index]
  })
}

function applyChange(plan: Plan, indices: readonly number[], change: Change): Plan {
  const chosen = new Set(indices)
  return mapStatements(plan, (one, index) => chosen.has(index) && change(one))
}

function trySimpleProtocol(statement: Statement): Statement {
  return statement.params.length > 0 ? statement : changeProtocolMode(statement, 'simple')
}

function trySimpleClientQuery(statement: Statement): Statement {
  const { wire, params } = statement
  return wire?.client && params.length === 0 ? { ...statement, delivery: 'simple' } : statement
}

/** An extended query cannot contain several statements. */
function tryExtendedProtocol(statement: Statement): Statement {
  const { delivery, sql } = statement
  if (delivery === 'simple' || splitStatements(sql).length > 1) return statement
  return changeProtocolMode(statement, 'extended')
}

/** Changes a statement's protocol mode, keeping the wire options that apply to the new mode. */
function changeProtocolMode(statement: Statement, delivery: Delivery): Statement {
  const { sync, cancelAfterMs, idleMs, syntax, ...extended } = statement.wire ?? {}
  const { results, parameters } = extended
  const isExtended = delivery === 'extended' || delivery === 'prepared'
  return replaceWireOptions(
    { ...statement, delivery },
    {
      cancelAfterMs,
      idleMs,
      ...(delivery === 'pipeline' ? { sync, results, parameters } : {}),
      ...(isExtended ? extended : {}),
    },
  )
}

/**
 * Removes the PostgreSQL variant, because only a statement with a single text can be shortened.
 * Keeps it if the session emulates a driver.
 */
function dropPostgresVariant(statement: Statement, session?: SessionSpec): Statement {
  if (statement.isOriginal) return dropOriginal(statement)
  const { postgres: _, ...one } = statement
  return session?.driver ? statement : one
}

function dropSameLabel({ same, ...statement }: Statement): Statement {
  return statement
}

/** Removes one wire option. Without `fetchRows` there is no page after which a portal could be abandoned. */
function dropWireOption(part: keyof WireForm): (statement: Statement) => Statement {
  return (statement) => {
    const wire = { ...statement.wire, [part]: undefined }
    return replaceWireOptions(
      statement,
      part === 'fetchRows' ? { ...wire, abandon: undefined } : wire,
    )
  }
}

function replaceWireOptions({ wire: _, ...statement }: Statement, wire: WireForm): Statement {
  const parts = Object.entries(wire).filter(([, value]) => value !== undefined)
  return parts.length === 0 ? statement : { ...statement, wire: Object.fromEntries(parts) }
}

/**
 * Converts a statement to a simple query with literals, which every endpoint supports. Returns it
 * unchanged if that is impossible.
 */
export function toSimpleQuery(statement: Statement): Statement {
  const { params, postgres, wire } = statement
  const isOther =
    wire?.describeOnly || wire?.abandon || (postgres !== undefined && params.length > 0)
  return isOther ? statement : changeProtocolMode(inlineParameters(statement), 'simple')
}

/** Splits a step into one simple query per statement. */
export function splitIntoSimpleQueries(step: Step): readonly Step[] {
  if (step.kind !== 'statement') return []
  const simple = toSimpleQuery(step.statement)
  const texts = splitStatements(simple.sql)
  if (simple.delivery !== 'simple' || texts.length < 2 || simple.postgres !== undefined)
    return [{ ...step, statement: simple }]
  return texts.map(({ text }) => ({ ...step, statement: { ...dropSameLabel(simple), sql: text } }))
}

function toSimpleWithLiterals(statement: Statement): Statement {
  return statement.params.length === 0
    ? statement
    : changeProtocolMode(inlineParameters(statement), 'simple')
}

function inlineParameters(statement: Statement): Statement {
  if (statement.params.length === 0) return statement
  return dropWireOption('parameters')({
    ...statement,
    sql: inlineParametersAsLiterals(statement),
    params: [],
  })
}
