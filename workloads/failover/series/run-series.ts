import { type ClientRoutine, isDone } from '../../attach-storm/at-once/client-routines.js'
import type { Storm } from '../../attach-storm/at-once/storm.js'
import {
  applyNodeAction,
  findLeaderName,
  listActions,
  listNodes,
  type Outage,
  POLL_MS,
  pollUntil,
  type ScheduleCall,
  waitForWrites,
} from '../routines.js'
import { formatRound, type Round, type Variant } from './rounds.js'
import type { SchemaChanges } from './schema-writer.js'

interface Clients {
  readonly storm: Storm
  readonly changes: SchemaChanges
}

/** A fault strikes under full load. That load would starve the schema changes, and a node that has to catch up. */
const ALL_WRITERS = ['bursts', 'transactions'] as const

/** Injects one fault after another. It stops at the first sign of a bug, because a later rebuild could erase it. */
export function* runSeries(
  rounds: readonly Round[],
  call: ScheduleCall,
  clients: Clients,
): ClientRoutine<void> {
  const { storm, changes } = clients
  storm.throttled = ALL_WRITERS
  yield* waitForWrites(1)
  changes.request()
  if (!(yield* checkCluster(changes))) return
  for (const [at, round] of rounds.entries()) {
    yield { kind: 'note', note: { kind: 'round' } }
    const run = isShort(round) ? runShortRound : runRound
    if (!(yield* run(round, call, clients))) return
    const rest = new Set(rounds.slice(at + 1).map(formatRound))
    const detail = `the series ended after ${at + 1} of ${rounds.length} rounds, before ${[...rest].join(', ')}`
    if (rest.size > 0 && (yield* hasTime(detail))) continue
    if (isShort(round)) yield* changes.verify()
    return
  }
}

function isShort({ variant }: Round): boolean {
  return variant === 'short' || variant === 'twice'
}

function* runRound(
  { schedule, variant }: Round,
  call: ScheduleCall,
  clients: Clients,
): ClientRoutine<boolean> {
  const { storm, changes } = clients
  storm.throttled = []
  // These changes are under way when the fault strikes.
  changes.request()
  const duringOutage = (outage: Outage) => useOutage(outage, variant, clients)
  if (!(yield* schedule.run({ ...call, duringOutage }))) return false
  return yield* checkCluster(changes)
}

/** Nothing waits for the schema changes, which go on meanwhile. */
function* runShortRound(
  { schedule, variant }: Round,
  call: ScheduleCall,
  { storm, changes }: Clients,
): ClientRoutine<boolean> {
  let node: string | undefined
  const releaseWriters = (): void => {
    storm.throttled = []
  }
  function* duringOutage({ nodes, isServing }: Outage): ClientRoutine<boolean> {
    node = nodes[0]
    storm.throttled = ALL_WRITERS
    if (isServing) yield { kind: 'cut', node }
    return true
  }
  for (let left = variant === 'twice' ? 2 : 1; left > 0; left -= 1) {
    releaseWriters()
    // With few writes in between, both recoveries usually start from the same snapshot.
    changes.isContinuous = variant === 'short'
    const own = { ...call, node, duringOutage, onRepaired: releaseWriters }
    if (!(yield* schedule.run(own))) return false
    storm.throttled = ALL_WRITERS
    if (!(yield* checkCluster(changes, 'recent'))) return false
  }
  return true
}

/** If the time is up, records what is lost. */
function* hasTime(detail: string): ClientRoutine<boolean> {
  if (isDone(yield { kind: 'has-time' })) return true
  yield { kind: 'note', note: { kind: 'shortened', detail } }
  return false
}

function* checkCluster(changes: SchemaChanges, scope?: 'recent'): ClientRoutine<boolean> {
  yield* changes.finish()
  return isDone(yield { kind: 'check-nodes' }) && (yield* changes.verify(scope))
}

function* useOutage(
  { nodes: [node = ''], isServing }: Outage,
  variant: Variant | undefined,
  { storm, changes }: Clients,
): ClientRoutine<boolean> {
  storm.throttled = ALL_WRITERS
  if (isServing) {
    yield { kind: 'cut', node }
    changes.request()
    yield* changes.finish()
  }
  if (isServing && variant === 'long') {
    // Some servers compact their log only while no transaction is open.
    storm.throttled = ['transactions']
    changes.isContinuous = true
    if (!isDone(yield { kind: 'fill-log' }))
      yield* hasTime(`the long outage of ${node} ended before the log was filled`)
    storm.throttled = ALL_WRITERS
  }
  changes.isContinuous = true
  const hasSecondFault = isServing && (variant === 'again' || variant === 'leader')
  return !hasSecondFault || (yield* killDuringRecovery(node, variant))
}

/** Strikes as soon as the node accepts a connection, without waiting for it to catch up. */
function* killDuringRecovery(node: string, variant: Variant): ClientRoutine<boolean> {
  if ((yield* listActions()).includes('start') && !(yield* applyNodeAction('start', node)))
    return false
  let isUp = false
  yield* pollUntil('restart', POLL_MS, function* () {
    isUp = isDone(yield { kind: 'open', node })
    yield { kind: 'close' }
    return isUp
  })
  const victim = variant === 'leader' ? findLeaderName(yield* listNodes()) : node
  // The repair reports a node that stays down.
  return !isUp || victim === undefined || (yield* applyNodeAction('kill', victim))
}
