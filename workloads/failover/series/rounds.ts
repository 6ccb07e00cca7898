import {
  type Dice,
  isRepeatable,
  shuffle,
  UsageError,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import type { FaultSchedule } from '../routines.js'
import { findSchedule } from '../schedules.js'

/**
 * The variants of a round, with the scenarios that they fit.
 *
 * - `short`: the node returns as soon as the others accept writes.
 * - `twice`: the same, and then the same fault strikes the same node again. A former leader keeps
 *   its role when it is isolated again, so that fault could not be verified.
 * - `long`: the outage outlasts the compaction of the log.
 * - `again`: the node is killed again while it recovers.
 * - `leader`: the leader is killed while the node recovers. After a wipe, that could lose writes by design.
 */
const VARIANTS = {
  short: /./,
  twice: /^(?!isolate-leader).*-(?:leader|follower)$/,
  long: /-(?:leader|follower)$/,
  again: /^(?:kill|rebuild)-(?:leader|follower)$/,
  leader: /^kill-(?:leader|follower)$/,
} as const

export type Variant = keyof typeof VARIANTS

/** One scenario of a series, with its recovery. */
export interface Round {
  readonly name: string
  readonly schedule: FaultSchedule
  readonly variant: Variant | undefined
}

const ROUNDS_MIN = 4

/** Draws a series with each scenario, such as `kill-leader+long pause-follower kill-leader`. */
export function drawSeries(
  names: readonly string[],
  { nodeCount = 1, hasQuorum }: WorkloadContext,
  dice: Dice,
): string {
  const ofLeader = names.filter((name) => name.endsWith('-leader'))
  const deck = [...names]
  // With as many elections as nodes, some node leads for a second time.
  for (let count = ofLeader.length; count > 0 && count < nodeCount; count += 1)
    deck.push(dice.pick(ofLeader))
  while (deck.length < ROUNDS_MIN) deck.push(dice.pick(names))
  const rounds = [...shuffle(dice, deck)]
  const killsLeader = names.includes('kill-leader')
  const second: Variant[] = killsLeader ? ['leader', 'again'] : ['again']
  for (const variant of ['long', ...(hasQuorum ? second : []), 'twice'] as const) {
    const fitting = rounds.flatMap((name, at) => (VARIANTS[variant].test(name) ? at : []))
    if (fitting.length > 0) rounds[dice.pick(fitting)] += `+${variant}`
  }
  return rounds.join(' ')
}

/** A mistake in an election may need a write to be at one certain point, so one fault proves little. */
const LEADER_ROUNDS = 12

/** A rebuild is slow, and erases what a former leader has wrongly kept. */
export function isShortLeaderFault(name: string): boolean {
  return isRepeatable(name) && name.endsWith('-leader') && !name.startsWith('rebuild')
}

/** Draws short rounds of these faults of the leader. The last of each scenario strikes its node twice, if it can. */
export function drawLeaderSeries(names: readonly string[], dice: Dice): string {
  const deck = Array.from({ length: LEADER_ROUNDS }, (_, at) => names[at % names.length])
  return shuffle(dice, deck)
    .map((name = '', at, all) => {
      const isTwice = all.lastIndexOf(name) === at && VARIANTS.twice.test(name)
      return `${name}+${isTwice ? 'twice' : 'short'}`
    })
    .join(' ')
}

export function formatRound({ name, variant }: Round): string {
  return variant ? `${name}+${variant}` : name
}

/** Throws UsageError. */
export function parseSeries(text: string): readonly Round[] {
  const variants = Object.keys(VARIANTS) as Variant[]
  return (text === '' ? [] : text.split(' ')).map((round) => {
    const [name = ''] = round.split('+')
    const schedule = isRepeatable(name) ? findSchedule(name) : undefined
    const variant = variants.find((one) => round === `${name}+${one}` && VARIANTS[one].test(name))
    if (schedule && (variant || round === name)) return { name, schedule, variant }
    throw new UsageError(
      `"${round}" cannot be a part of a series of faults`,
      'see "Series" in docs/reference/faults.md',
    )
  })
}
