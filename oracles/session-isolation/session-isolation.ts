import {
  type AskedStatement,
  askedIn,
  buildInconclusive,
  type ClientEvent,
  type ClientStatement,
  type Described,
  defineOracle,
  describeRow,
  distinctAnomalies,
  isSuccess,
  type Mismatch,
  type Row,
  USES_OWN_OBJECT,
  verdictOf,
} from '../../src/building-blocks.js'

const NEW = 'new session'
/**
 * Maps the labels of queries that expect a clean session to the mismatch to report if state has
 * leaked in.
 */
const CLEAN_SESSION_CHECKS: ReadonlyMap<string, Described> = new Map([
  [
    NEW,
    {
      code: 'session-state-inherited',
      summary: 'a new session inherits the state of another session',
    },
  ],
  [
    'discarded session',
    {
      code: 'session-state-not-discarded',
      summary: 'session state survives DISCARD ALL',
    },
  ],
])

export const sessionIsolation = defineOracle({
  name: 'session-isolation',
  summary:
    'A session sees what it has created, and no other session sees its default database, settings or temporary tables.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent }) =>
    concurrent?.clients.some((events) =>
      askedIn(events).some(({ about }) => about === NEW || about === USES_OWN_OBJECT),
    ) === true,
  judge: ({ concurrent }) => {
    const events = concurrent?.clients.flat() ?? []
    const asked = askedIn(events)
    const own = new Set(asked.flatMap(({ row }) => row ?? []))
    const found = [
      ...asked.flatMap((one) => checkSessionState(one, own)),
      ...asked.flatMap(findMissingObject),
      ...events.flatMap((event) => findForeignObject(event)),
    ]
    const failed = asked.find(
      ({ about, outcomes }) => about === USES_OWN_OBJECT && !outcomes.every(isSuccess),
    )
    if (found.length === 0 && failed)
      return buildInconclusive(
        `a client could not use its own objects: ${failed.statement.sql} failed`,
      )
    return verdictOf(distinctAnomalies(found))
  },
})

function checkSessionState(
  { about, row, session, outcomes }: AskedStatement,
  own: ReadonlySet<string | null>,
): readonly Mismatch[] {
  const last = outcomes.at(-1)
  if (last?.kind !== 'rows') return []
  const actual = last.rows[0] ?? []
  const wrong = CLEAN_SESSION_CHECKS.get(about)
  if (wrong !== undefined) {
    const leaked = actual.find((cell) => own.has(cell))
    if (leaked === undefined) return []
    const summary = `${wrong.summary}: ${session} has ${leaked}`
    return [buildLeakMismatch({ ...wrong, summary }, ['nothing that a session has set'], actual)]
  }
  if (!row || (actual.length === row.length && actual.every((cell, at) => cell === row[at])))
    return []
  const seen = describeRow(actual) || 'nothing'
  // The name of the check is part of finding ids.
  const state = about === 'own place' ? 'own default database and time zone' : about
  const summary = `a session does not see its ${state}: ${session} sees ${seen}`
  return [
    buildLeakMismatch(
      { code: 'session-state-lost', facts: { variant: about }, summary },
      row,
      actual,
    ),
  ]
}

/** A client stops at its first error, so the server has acknowledged each object that its statement names. */
function findMissingObject({
  about,
  session,
  statement,
  outcomes,
}: AskedStatement): readonly Mismatch[] {
  const last = outcomes.at(-1)
  if (about !== USES_OWN_OBJECT || last?.kind !== 'error') return []
  if (!/does not exist|not found/i.test(last.message) || statement.sql.startsWith('ATTACH'))
    return []
  const summary = `a session does not see its ${about}: ${session} at ${statement.sql}`
  const described = { code: 'session-state-lost', facts: { variant: about }, summary } as const
  return [buildLeakMismatch(described, ['done'], [last.message])]
}

/**
 * Each session uses unique names, so an "already exists" error means that state leaked in from
 * another session.
 */
function findForeignObject(event: ClientEvent): readonly Mismatch[] {
  if (event.kind !== 'statement') return []
  const failure = getLastErrorMessage(event)
  if (!failure || !/already exists/i.test(failure)) return []
  const summary = `a session-local object already exists in a new session: ${event.session} at ${event.statement.sql}`
  return [buildLeakMismatch({ code: 'session-object-exists', summary }, ['done'], [failure])]
}

function getLastErrorMessage({ outcomes }: ClientStatement): string | undefined {
  const last = outcomes.at(-1)
  return last?.kind === 'error' ? last.message : undefined
}

function buildLeakMismatch(described: Described, right: Row, actual: Row): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: 'leak',
    stepIndex: undefined,
    ...described,
    reference: describeRow(right),
    subject: describeRow(actual),
    ignored: [],
  }
}
