import {
  ALL_SUCCEED,
  type AskedStatement,
  askedIn,
  type ClientEvent,
  type Described,
  defineOracle,
  distinctAnomalies,
  isSuccess,
  type Mismatch,
  SENT_BY_POOL,
  verdictOf,
} from '../../src/building-blocks.js'
import {
  type DatabaseChange,
  listDatabaseChanges,
  listPossibleFinalStates,
} from './database-changes.js'

/** The label of the query with which clients list all sessions' databases. */
const LIST = 'places'

/** The maximum number of names shown in a finding. */
const SHOWN_MAX = 5

export const catalogConvergence = defineOracle({
  name: 'catalog-convergence',
  summary:
    'After concurrent ATTACH and DETACH statements, every node lists exactly the databases that were acknowledged.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent }) =>
    concurrent?.clients.some((events) => collectDatabaseLists(events).size > 0) === true,
  judge: ({ concurrent }) => {
    const events = concurrent?.clients.flat() ?? []
    const lists = collectDatabaseLists(events)
    const changes = listDatabaseChanges(events)
    const unexplained = [...findUnexplainedListings(lists, changes)]
    const reported = new Set(unexplained.map(({ name }) => name))
    const found = [
      findPoolRace(events),
      findMissingAfterAttach(events),
      ...unexplained.map(({ mismatch }) => mismatch),
      findDivergentLists(omitNames(lists, reported)),
    ]
    return verdictOf(distinctAnomalies(found.filter((one) => one !== undefined)))
  },
})

type Lists = ReadonlyMap<string, ReadonlySet<string>>

function collectDatabaseLists(events: readonly ClientEvent[]): Lists {
  const asked = askedIn(events).filter(({ about }) => about === LIST)
  return new Map(asked.flatMap((one) => listOf(one)))
}

function listOf({ session, outcomes }: AskedStatement): readonly [string, Set<string>][] {
  const last = outcomes.at(-1)
  if (last?.kind !== 'rows') return []
  return [[session, new Set(last.rows.map(([name]) => name ?? 'NULL'))]]
}

/**
 * In any order, at most one of several identical ATTACH statements succeeds, and none with IF EXISTS
 * or IF NOT EXISTS complains about the name. Any of them may lose a conflict.
 */
function findPoolRace(events: readonly ClientEvent[]): Mismatch | undefined {
  const pooled = askedIn(events).filter(({ about }) => about === SENT_BY_POOL)
  for (const [sql, same] of Map.groupBy(pooled, ({ statement }) => statement.sql)) {
    const outcomes = same.flatMap((one) => one.outcomes)
    const described = {
      code: 'pooled-statements-race',
      summary: `identical concurrent statements have results that no order explains: ${sql}`,
    } as const
    const successes = outcomes.filter(isSuccess).length
    const complaint = outcomes
      .filter((one) => one.kind === 'error')
      .find(({ message }) => /already exists|not found/i.test(message))
    const isIdempotent = /\bEXISTS\b/.test(sql)
    if (isIdempotent && complaint && successes > 0)
      return buildMismatch('outcome', described, {
        reference: ALL_SUCCEED,
        subject: complaint.message,
      })
    if (!isIdempotent && successes > 1)
      return buildMismatch('outcome', described, {
        reference: 'one succeeds',
        subject: `${successes} succeed`,
      })
  }
  return undefined
}

/** Detects the endpoint reporting a database as missing after it acknowledged attaching it. */
function findMissingAfterAttach(events: readonly ClientEvent[]): Mismatch | undefined {
  const there = new Map<string, boolean>()
  for (const event of events) {
    if (event.kind !== 'statement') continue
    const [change] = listDatabaseChanges([event])
    if (change) there.set(change.name, change.makes && change.end === 'done')
    const last = event.outcomes.at(-1)
    const { sql } = event.statement
    if (last?.kind !== 'error' || !/not exist|not found|no catalog/i.test(last.message)) continue
    const name = /\$\{(?:db|schema):\w+\}/.exec(sql)?.[0]
    if (name === undefined || there.get(name) !== true) continue
    const summary = `an acknowledged database is missing: ${event.session} at ${sql}`
    return buildMismatch(
      'state',
      { code: 'database-missing', summary },
      { reference: `${name} is there`, subject: last.message },
    )
  }
  return undefined
}

/** Detects a node that lists a database that should not exist, or omits one that should. */
function* findUnexplainedListings(
  lists: Lists,
  changes: readonly DatabaseChange[],
): Iterable<{ readonly name: string; readonly mismatch: Mismatch }> {
  const byName = groupChangesByName(changes)
  for (const [session, list] of lists) {
    for (const name of new Set([...list, ...byName.keys()])) {
      const own = byName.get(name) ?? []
      if (listPossibleFinalStates(own).has(list.has(name))) continue
      const [what, right, actual] = list.has(name)
        ? ['an unexpected database is listed', 'not listed', 'listed']
        : ['an acknowledged database is missing', 'listed', 'not listed']
      const last = own.at(-1)
      const by = last ? `, last ${last.makes ? 'made' : 'dropped'} by ${last.session}` : ''
      const summary = `${what}: ${name} in the list of ${session}${by}`
      const code = list.has(name) ? 'database-unexpected' : 'database-missing'
      const sides = { reference: `${name} ${right}`, subject: `${name} ${actual}` }
      yield { name, mismatch: buildMismatch('state', { code, summary }, sides) }
    }
  }
}

function omitNames(lists: Lists, names: ReadonlySet<string>): Lists {
  return new Map(
    [...lists].map(([session, list]) => [session, new Set(subtractNames(list, names))]),
  )
}

function groupChangesByName(
  changes: readonly DatabaseChange[],
): ReadonlyMap<string, DatabaseChange[]> {
  const byName = new Map<string, DatabaseChange[]>()
  for (const change of changes) {
    const own = byName.get(change.name)
    if (own) own.push(change)
    else byName.set(change.name, [change])
  }
  return byName
}

/** Detects two nodes that still list different databases at the end. */
function findDivergentLists(lists: Lists): Mismatch | undefined {
  const [first, ...others] = [...lists]
  if (!first) return undefined
  for (const other of others) {
    const only = [subtractNames(first[1], other[1]), subtractNames(other[1], first[1])]
    if (only.every(({ length }) => length === 0)) continue
    const [left, right] = only.map((names) => names.slice(0, SHOWN_MAX).join(', ') || 'no more')
    const summary = `nodes list different databases: ${first[0]} and ${other[0]}`
    return buildMismatch(
      'nodes',
      { code: 'database-lists-diverge', summary },
      {
        reference: `only ${first[0]}: ${left}`,
        subject: `only ${other[0]}: ${right}`,
      },
    )
  }
  return undefined
}

function subtractNames(names: ReadonlySet<string>, others: ReadonlySet<string>): readonly string[] {
  return [...names].filter((name) => !others.has(name))
}

function buildMismatch(
  mismatch: Mismatch['mismatch'],
  described: Described,
  sides: Pick<Mismatch, 'reference' | 'subject'>,
): Mismatch {
  return { kind: 'mismatch', mismatch, stepIndex: undefined, ...described, ...sides, ignored: [] }
}
