import { UNDONE_BY } from '../core/node-control.js'
import { createLookupTable } from '../core/word-table.js'
import { sumBy } from './case-tables.js'
import type { EventOf } from './events.js'
import { clipAroundDifference } from './headline/change-format.js'
import { formatCount, formatDuration, pluralize } from './numbers.js'
import type { ReportTable } from './report-table.js'
import { escapeInvisible } from './visible.js'

/** A case's injected faults, the write availability during them, and the lost writes. */
export type CaseFaults = ReturnType<typeof listCaseFaults>[number]
export type Fault = CaseFaults['faults'][number]

/** Joins the fault and finish events of each case. If a case was rerun, its last run counts. */
export function listCaseFaults(
  caused: readonly EventOf<'faults-caused'>[],
  finished: readonly EventOf<'case-finished'>[],
) {
  const cases = new Map(caused.map((one) => [`${one.workload} ${one.index} ${one.at}`, one]))
  return [...cases.values()].map((one) => {
    const end = finished.findLast(
      ({ workload, index }) => workload === one.workload && index === one.index,
    )
    return { ...one, lostWrites: end?.lostWrites, hasWrongData: end?.hasWrongData }
  })
}

const PAST_TENSE = createLookupTable({
  kill: 'killed',
  drain: 'stopped',
  wipe: 'wiped',
  start: 'started',
  upgrade: 'upgraded',
  pause: 'paused',
  continue: 'continued',
  isolate: 'isolated',
  reconnect: 'reconnected',
  'stop-replication': 'cut off from replication',
  'start-replication': 'replicating again',
  corrupt: 'corrupted',
  reseed: 'reseeded',
  backup: 'backed up',
  restore: 'started from a backup',
  cut: 'connections cut',
  repair: 'repair',
})

/** Examples: `n1 killed`, `connections cut`, `kill of n1 failed`. */
export function formatFault({
  action,
  node,
  because,
  damage,
  isRefused,
  versions,
}: Pick<Fault, 'action' | 'node' | 'because' | 'damage' | 'isRefused' | 'versions'>): string {
  const verb = isRefused ? 'refused to start' : (PAST_TENSE[action] ?? action)
  const done = damage === undefined ? verb + formatVersions(versions) : `${verb} (${damage})`
  if (because !== undefined)
    return escapeInvisible(`${action}${node === undefined ? '' : ` of ${node}`} failed`)
  return escapeInvisible(node === undefined ? done : `${node} ${done}`)
}

/** One line for each change of version and each damage in a run's fault steps, such as `n1, n2 upgraded from 1.0 to 2.0`. */
export function formatFaultSteps(
  steps: NonNullable<EventOf<'case-finished'>['faultSteps']>,
): readonly string[] {
  const shown = steps.filter(({ versions, damage, because }) => (versions ?? damage) && !because)
  const groups = Map.groupBy(shown, (step) => {
    const reaction = step.isRefused ? ' and refused to serve' : ' and served clients'
    return formatFault({ ...step, isRefused: false }) + (step.damage ? reaction : '')
  })
  return [...groups].map(([text, same]) => {
    const names = new Set(same.flatMap(({ nodes }) => nodes))
    return `${escapeInvisible([...names].join(', '))} ${text}`
  })
}

function formatVersions(versions: Fault['versions']): string {
  if (!versions) return ''
  const { before, after = 'an unknown version' } = versions
  return ` from ${clipAroundDifference(before, after).join(' to ')}`
}

/** Whether the fault was injected successfully and disrupts a node until it is undone. */
export function disruptsNode({ action, node, because }: Fault): boolean {
  const isUndone = action === 'upgrade' || Object.hasOwn(UNDONE_BY, action)
  return node !== undefined && because === undefined && isUndone
}

/**
 * Lists the known leadership periods. After a fault on the leader, the leader is unknown until a
 * client checks again.
 */
export function listLeaderPeriods({ leaders, faults, elapsedMs }: CaseFaults) {
  return leaders.map(({ node, atMs: fromMs }, at) => {
    const harm = faults.find(
      (fault) => fault.node === node && fault.atMs >= fromMs && disruptsNode(fault),
    )
    const ends = [harm, leaders[at + 1]].map((one) => one?.atMs ?? elapsedMs)
    return { node, fromMs, toMs: Math.min(...ends) }
  })
}

/** Example: `failover #0: n1 (leader) killed after 203 writes, writes unavailable for 400 ms, 1,204 writes acknowledged, none lost`. */
export function formatCaseFaults(one: CaseFaults): string {
  const { workload, index, faults, sessions } = one
  const writes = sessions.flatMap((session) => session.writes)
  const isAcknowledged = ({ end }: (typeof writes)[number]) => end === 'acknowledged'
  const acknowledged = sumBy(writes.filter(isAcknowledged), ({ count }) => count)
  const caused = `${escapeInvisible(workload)} #${index}: ${formatDisruptions(one)}`
  if (acknowledged === 0) return `${caused}, which proves nothing: no write was ever acknowledged`
  return [
    `${caused} after ${pluralize(faults[0]?.acknowledged ?? 0, 'write')}`,
    formatWriteOutage(faults),
    `${pluralize(acknowledged, 'write')} acknowledged`,
    formatLosses(one),
  ].join(', ')
}

function formatLosses({ faults, lostWrites, hasWrongData }: CaseFaults): string {
  if (!lostWrites) return 'losses unknown: the data was not read afterward'
  if (lostWrites.count === 0 && hasWrongData) return 'but a data check failed'
  // The restored copy is checked separately.
  const where = faults.some(({ action }) => action === 'restore') ? ' from the live cluster' : ''
  return `${lostWrites.count === 0 ? 'none' : formatCount(lostWrites.count)} lost${where}`
}

/**
 * Example: `n1 (leader) killed, n2, n3 paused`. Cut connections are omitted if nodes had faults, as
 * they only unblock clients.
 */
function formatDisruptions(one: CaseFaults): string {
  const { faults } = one
  const leaders = listLeaderPeriods(one)
  const nodes = faults.filter((fault) => disruptsNode({ ...fault, because: undefined }))
  const harm = nodes.length > 0 ? nodes : faults.filter(({ action }) => action !== 'repair')
  return [
    ...Map.groupBy(harm, (fault) =>
      disruptsNode(fault) ? fault.action + formatVersions(fault.versions) : formatFault(fault),
    ).values(),
  ]
    .map((same) => {
      const [first] = same as [Fault]
      const times = same.length > 1 ? ` ${same.length} times` : ''
      if (!disruptsNode(first)) return `${formatFault(first)}${times}`
      const names = same.map(({ node, atMs }) => {
        const isLeader = leaders.some(
          (then) => then.node === node && then.fromMs <= atMs && atMs <= then.toMs,
        )
        return isLeader ? `${node} (leader)` : node
      })
      // In a series, a node may fail in both roles.
      const distinct = [...new Set(names)].filter((name) => !names.includes(`${name} (leader)`))
      const isRepeated = same.length > distinct.length
      return formatFault({ ...first, node: distinct.join(', ') }) + (isRepeated ? times : '')
    })
    .join(', ')
}

function formatWriteOutage(faults: readonly Fault[]): string {
  const last = faults.find(({ silence }) => silence.ms === undefined)?.silence
  return last
    ? `no write was acknowledged later than ${formatDuration(last.atMs)} into the case`
    : `writes unavailable for ${formatDuration(Math.max(...faults.map(({ silence }) => silence.ms ?? 0)))}`
}

/** Example: `12 acknowledged writes are lost: the first is row 7 of s3 at 12 s, the last row 9 of s1 at 14 s`. */
export function formatLostWrites({ lostWrites }: CaseFaults): string | undefined {
  const { count = 0, first, last } = lostWrites ?? {}
  if (!first || !last) return undefined
  const named = ({ what, session, atMs }: typeof first) =>
    escapeInvisible(`${what} of ${session} at ${formatDuration(atMs)}`)
  if (count === 1) return `1 acknowledged write is lost: ${named(first)}`
  return `${formatCount(count)} acknowledged writes are lost: the first is ${named(first)}, the last ${named(last)}`
}

export function buildFaultTable(one: CaseFaults): ReportTable {
  const rows = one.faults.map((fault) => [
    formatDuration(fault.atMs),
    formatFault(fault) + (fault.because === undefined ? '' : `: ${fault.because}`),
    fault.silence.ms === undefined ? 'until the end' : formatDuration(fault.silence.ms),
    formatCount(fault.acknowledged),
    formatDuration(fault.ms),
  ])
  const heads = ['at', 'fault', 'write outage', 'writes before', 'took']
  return {
    title: formatCaseFaults(one),
    heads,
    rows,
    numbers: heads.filter((head) => head !== 'fault'),
  }
}
