import { RESTORED_NODE } from '../../../core/node-control.js'
import { createLookupTable } from '../../../core/word-table.js'
import { sumBy } from '../../case-tables.js'
import { type CaseFaults, disruptsNode, listLeaderPeriods } from '../../faults.js'
import { formatCount } from '../../numbers.js'

/** A period in which a node or session was in one state. */
export interface LaneSegment {
  readonly kind: 'leads' | 'up' | 'down' | 'acknowledged' | 'refused' | 'unknown'
  readonly fromMs: number
  readonly toMs: number
  /** The label at its start. It is omitted if it repeats the previous label. */
  readonly word: string
}

export interface Lane {
  readonly name: string
  readonly title: string
  readonly stretches: readonly LaneSegment[]
}

const STATES = createLookupTable({
  pause: 'paused',
  isolate: 'isolated',
  upgrade: 'upgraded',
  wipe: 'wiped',
  corrupt: 'corrupted',
  'stop-replication': 'not replicating',
})

const WRITE_OUTCOMES = {
  acknowledged: 'acknowledged',
  refused: 'rejected',
  unknown: 'without a response',
}

export function buildNodeLanes(one: CaseFaults): readonly Lane[] {
  const { faults, leaders, sessions } = one
  const named = [
    ...faults.filter(disruptsNode),
    ...leaders,
    ...sessions.flatMap(({ writes }) => writes),
  ]
  const names = new Set(named.flatMap(({ node }) => node ?? []))
  names.delete(RESTORED_NODE)
  return [...names].sort(compareNamesNaturally).map((name) => {
    const stretches = [...listUptime(one, name), ...listDowntime(one, name)]
    const words = stretches.filter(({ word }) => word !== '').map(({ word }) => word)
    return { name, title: [name, ...new Set(words)].join(', '), stretches }
  })
}

/** Lists a node's downtime: from each fault until the next one, or until it is undone. */
function listDowntime({ faults, elapsedMs }: CaseFaults, name: string): readonly LaneSegment[] {
  const own = faults.filter(({ node, action }) => node === name || action === 'repair')
  return own.flatMap((fault, at) => {
    if (!disruptsNode(fault)) return []
    const { action, atMs, ms } = fault
    const next = own[at + 1]
    const undoneMs = next ? next.atMs + (disruptsNode(next) ? 0 : next.ms) : elapsedMs
    const toMs = action === 'upgrade' ? atMs + ms : undoneMs
    return [{ kind: 'down', fromMs: atMs, toMs, word: STATES[action] ?? 'down' }]
  })
}

function listUptime(one: CaseFaults, name: string): readonly LaneSegment[] {
  const leading = listLeaderPeriods(one).filter(({ node }) => node === name)
  return [
    { kind: 'up', fromMs: 0, toMs: one.elapsedMs, word: '' },
    ...leading.map(
      ({ fromMs, toMs }) => ({ kind: 'leads', fromMs, toMs, word: 'leader' }) as const,
    ),
  ]
}

/** Builds a lane per session. Each segment is labeled with the node that the session writes to. */
export function buildSessionLanes({ sessions }: CaseFaults): readonly Lane[] {
  const sorted = sessions.toSorted((a, b) => compareNamesNaturally(a.session, b.session))
  return sorted.map(({ session: name, writes }) => ({
    name,
    title: `${name}: ${[
      ...Map.groupBy(
        writes,
        ({ end, node }) => `${WRITE_OUTCOMES[end]}${node ? ` (${node})` : ''}`,
      ),
    ]
      .map(([end, same]) => `${formatCount(sumBy(same, ({ count }) => count))} ${end}`)
      .join(', ')}`,
    stretches: writes.map(({ end: kind, node = '', atMs, ms }) => {
      return { kind, fromMs: atMs, toMs: atMs + ms, word: node }
    }),
  }))
}

/** `n10` comes after `n9`. */
function compareNamesNaturally(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true })
}
