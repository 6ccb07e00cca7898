import {
  type ClientCall,
  defineProgram,
  type Reply,
  type Request,
  readArguments,
  statement,
} from '../../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  waitMilliseconds,
  withConnection,
} from './client-routines.js'
import { type Level, listResourceLevels, PROCESS_LEVELS } from './levels.js'
import { newStorm, type Storm } from './storm.js'

const DEFAULTS = { schemas: false, files: false }

/** The time that a server gets to clean up after disconnected clients. */
const SETTLES_MS = 2_000
const POLL_MS = 100

export const stormGauge = defineProgram({
  name: 'storm-gauge',
  summary: 'Measures sessions, databases, files and memory after all other clients disconnect.',
  connects: true,
  // It tries the queries of several kinds of server.
  expects: ['rejection'],
  read: (args) => readArguments('storm-gauge', args, DEFAULTS),
  start: measureResourceLevels,
})

function* measureResourceLevels(args: typeof DEFAULTS, { share }: ClientCall): Client {
  const storm = share(newStorm)
  if (storm.isAway) return
  yield* withConnection(function* () {
    storm.connected += 1
    for (const level of listResourceLevels(args))
      yield* recordSettledLevel(level, storm, () => queryLevel(level))
  })
  const resources = yield* readProcessUsage()
  for (const [name] of resources) {
    const level = PROCESS_LEVELS.get(name)
    if (level) yield* recordSettledLevel(level, storm, () => readProcessResource(name))
  }
  storm.ended += 1
}

/** Records a resource level once it has returned to its previous value, or once the wait has timed out. */
function* recordSettledLevel(
  { what, noise }: Omit<Level, 'texts'>,
  { levels }: Storm,
  read: () => ClientRoutine<number | undefined>,
): ClientRoutine<void> {
  const before = levels.get(what)
  let value = yield* read()
  for (let leftMs = SETTLES_MS; leftMs > 0; leftMs -= POLL_MS) {
    if (value === undefined || before === undefined || value <= before + noise) break
    yield* waitMilliseconds(POLL_MS)
    value = yield* read()
  }
  if (value === undefined) return
  levels.set(what, value)
  yield { kind: 'note', note: { kind: 'level', what, value, noise } }
}

/** Triage may replay the clients' statements on the reference, which has different levels. */
const SERVER_WIDE = { rows: 'none', because: 'it measures the whole server' } as const

/** Returns the result of the first query that the endpoint supports. */
function* queryLevel({ texts }: Level): ClientRoutine<number | undefined> {
  for (const sql of texts) {
    const value = readNumberFromReply(
      yield { kind: 'send', statement: statement(sql, { compare: SERVER_WIDE }) },
    )
    if (value !== undefined) return value
  }
  return undefined
}

function readNumberFromReply({ outcomes }: Reply): number | undefined {
  const last = outcomes.at(-1)
  const cell = last?.kind === 'rows' ? last.rows[0]?.[0] : undefined
  return cell === undefined || cell === null ? undefined : Number(cell)
}

function* readProcessUsage(): Generator<Request, readonly (readonly [string, number])[], Reply> {
  const { outcomes } = yield { kind: 'usage' }
  const [outcome] = outcomes
  const rows = outcome?.kind === 'rows' ? outcome.rows : []
  return rows.map(([name, value]) => [name ?? '', Number(value)])
}

function* readProcessResource(name: string): ClientRoutine<number | undefined> {
  return new Map(yield* readProcessUsage()).get(name)
}
