import type {
  Mismatch,
  MismatchCode,
  MismatchKind,
  OrderFault,
  StaleRead,
} from '../../src/building-blocks.js'

export type MismatchWording = Pick<
  Mismatch,
  'mismatch' | 'code' | 'summary' | 'reference' | 'subject'
>

const KINDS: Readonly<Partial<Record<OrderFault['kind'], readonly [MismatchKind, MismatchCode]>>> =
  {
    lost: ['lost-commit', 'lost-write'],
    moved: ['lost-commit', 'moved-commit'],
    vanished: ['lost-commit', 'vanished-write'],
    twice: ['double-commit', 'duplicate-write'],
    'same-position': ['double-commit', 'duplicate-snapshot'],
    failed: ['stray-commit', 'rejected-write-visible'],
  }

/** Turns an order violation into a mismatch. `reference` states what the endpoint promised. */
export function buildOrderMismatch(fault: OrderFault, told: string): MismatchWording {
  const [summary, promised] = describeOrderFault(fault)
  const [mismatch, code] = KINDS[fault.kind] ?? ['order', 'broken-commit-order']
  return {
    mismatch,
    code,
    summary,
    reference: promised,
    subject: `${summary} (as ${told} is told)`,
  }
}

export function explainMissingOrder(fault: OrderFault): string {
  return describeOrderFault(fault)[0]
}

function describeOrderFault(fault: OrderFault): readonly [wrong: string, promised: string] {
  switch (fault.kind) {
    case 'unread':
      return ['no session could read the order of commits', 'the order of commits']
    case 'same-position':
      return [
        `snapshot ${fault.position} was committed ${formatRepeatCount(fault.keys.length)}: ${formatList(fault.keys)}`,
        'one commit for each snapshot',
      ]
    case 'twice':
      return [
        `${fault.key} was committed ${formatRepeatCount(fault.positions.length)}: as snapshots ${formatList(fault.positions)}`,
        'each commit once',
      ]
    case 'gap':
      return [`there is no snapshot ${fault.position}, and there are later ones`, 'no gap']
    case 'lost': {
      const instead = fault.found === undefined ? '' : `; there is ${fault.found} in its place`
      return [
        `the commit ${fault.key} was acknowledged as snapshot ${fault.position} and is lost${instead}`,
        `snapshot ${fault.position}: ${fault.key}`,
      ]
    }
    case 'moved':
      return [
        `the commit ${fault.key} was acknowledged as snapshot ${fault.position} and is snapshot ${fault.found}`,
        `snapshot ${fault.position}: ${fault.key}`,
      ]
    case 'vanished':
      return [
        `${fault.session} read snapshot ${fault.position}, which no longer exists`,
        `snapshot ${fault.position}`,
      ]
    case 'failed':
      return [
        `the commit ${fault.key} was reported as failed, but exists as snapshot ${fault.position}`,
        `nothing of ${fault.key}`,
      ]
    case 'foreign':
      return [
        `snapshot ${fault.position} has the key ${fault.key ?? 'NULL'}, which no client of this run has written`,
        'only commits of this run',
      ]
    case 'real-time':
      return [
        `snapshot ${fault.later.position} (${fault.later.key}) began after snapshot ${fault.earlier.position} (${fault.earlier.key}) was acknowledged, so the ids are not in commit order`,
        'ids in commit order',
      ]
  }
}

function formatRepeatCount(count: number): string {
  return count === 2 ? 'twice' : `${count} times`
}

const SHOWN_MAX = 4

function formatList(all: readonly (string | number)[]): string {
  const more = all.length - SHOWN_MAX
  const told = all.slice(0, SHOWN_MAX).join(' and ')
  return more > 0 ? `${told} and ${more} more` : told
}

export function buildStaleReadMismatch(
  { attempt, newest }: StaleRead,
  count: number,
): MismatchWording {
  const { session, position = 0 } = attempt
  const more = count > 1 ? `; ${count} transactions were` : ''
  return {
    mismatch: 'stale-read',
    code: 'stale-read',
    summary: `${session} read snapshot ${position} after snapshot ${newest.position} was acknowledged${more}`,
    reference: `snapshot ${newest.position} (${newest.key}) or a later one`,
    subject: `snapshot ${position}`,
  }
}
