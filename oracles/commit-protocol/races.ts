import {
  describeOutcome,
  type Mismatch,
  RACE_SQLSTATES,
  RETRY_WORDS,
  summarizeSides,
} from '../../src/building-blocks.js'
import type { CommitAttempt, FailedStep } from './attempts.js'

export function checkRaces(attempts: readonly CommitAttempt[]): readonly Mismatch[] {
  return groupBySnapshot(attempts).flatMap((group) => [
    ...findMultipleWinners(group),
    ...findRaceWithoutWinner(group),
    ...group.flatMap((attempt) => (isLostRace(attempt, group) ? checkLostRaceError(attempt) : [])),
  ])
}

function groupBySnapshot(
  attempts: readonly CommitAttempt[],
): readonly (readonly CommitAttempt[])[] {
  const groups = new Map<string, CommitAttempt[]>()
  for (const attempt of attempts) {
    const key = `${attempt.catalog} ${attempt.id}`
    groups.getOrInsert(key, []).push(attempt)
  }
  return [...groups.values()]
}

function findMultipleWinners(group: readonly CommitAttempt[]): readonly Mismatch[] {
  const [first, second] = group.filter(({ end }) => end.kind === 'committed')
  if (!first || !second) return []
  return [
    {
      kind: 'mismatch',
      mismatch: 'outcome',
      code: 'duplicate-snapshot',
      stepIndex: Math.max(first.end.stepIndex, second.end.stepIndex),
      summary:
        `two commits of snapshot ${first.id} were acknowledged: both DuckLake clients believe that they committed, ` +
        'and the changes of one are lost or belong to the snapshot of the other',
      reference: 'one COMMIT succeeds, the other fails with 23505 or 40001',
      subject: [first, second].map(describeWinner).join('\n'),
      ignored: [],
    },
  ]
}

function describeWinner({ session, end }: CommitAttempt): string {
  return `session ${session}, step ${end.stepIndex + 1}: COMMIT succeeds`
}

/** Detects a race in which every attempt was rejected as if a different one had won. */
function findRaceWithoutWinner(group: readonly CommitAttempt[]): readonly Mismatch[] {
  const refused = group.filter(isRefusedInRace)
  const last = refused.at(-1)
  const isRace =
    refused.length === group.length &&
    group.every((one) => findOverlappingAttempts(one, group).length > 0)
  if (!last || group.length < 2 || !isRace) return []
  return [
    {
      kind: 'mismatch',
      mismatch: 'outcome',
      code: 'race-without-winner',
      stepIndex: last.end.stepIndex,
      summary:
        `no commit of snapshot ${last.id} succeeded: each DuckLake client retries up to ten times ` +
        'and then reports the error to its user',
      reference: 'one COMMIT succeeds',
      subject: refused.map(({ end }) => describeOutcome(end.failure)).join('\n'),
      ignored: [],
    },
  ]
}

type RefusedAttempt = CommitAttempt & { readonly end: { readonly kind: 'refused' } & FailedStep }

function isRefused(attempt: CommitAttempt): attempt is RefusedAttempt {
  return attempt.end.kind === 'refused'
}

function isRefusedInRace(attempt: CommitAttempt): attempt is RefusedAttempt {
  return isRefused(attempt) && (hasRetryWord(attempt.end) || isRaceState(attempt.end))
}

function isLostRace(
  attempt: CommitAttempt,
  group: readonly CommitAttempt[],
): attempt is RefusedAttempt {
  return (
    isRefused(attempt) &&
    findOverlappingAttempts(attempt, group).some(({ end }) => end.kind === 'committed')
  )
}

function findOverlappingAttempts(
  attempt: CommitAttempt,
  group: readonly CommitAttempt[],
): readonly CommitAttempt[] {
  return group.filter(
    (other) =>
      other !== attempt &&
      other.session !== attempt.session &&
      other.beganAt < attempt.end.stepIndex &&
      attempt.beganAt < other.end.stepIndex,
  )
}

function hasRetryWord({ failure }: FailedStep): boolean {
  const text = failure.message.toLowerCase()
  return RETRY_WORDS.some((word) => text.includes(word))
}

/**
 * DuckDB's message for a race lost to an ALTER. The client does not retry then, which is not the
 * endpoint's fault.
 */
const LOST_TO_ALTER = /another transaction has altered this table/

function isRaceState({ failure }: FailedStep): boolean {
  return RACE_SQLSTATES.has(failure.sqlstate)
}

/**
 * Checks the error of a lost race. The DuckLake client looks for certain words in the message, and
 * all other clients look at the SQLSTATE.
 */
function checkLostRaceError({ id, beganAt, end }: RefusedAttempt): readonly Mismatch[] {
  const common = {
    kind: 'mismatch',
    mismatch: 'error-class',
    stepIndex: end.stepIndex,
    facts: summarizeSides(undefined, end.failure),
    subject: describeOutcome(end.failure),
    ignored: [],
  } as const
  if (LOST_TO_ALTER.test(end.failure.message)) return []
  // The endpoint failed to end an earlier transaction, so this attempt never entered the race.
  if (beganAt === end.stepIndex && /transaction is aborted/i.test(end.failure.message)) return []
  if (!hasRetryWord(end)) {
    const summary =
      `the error for the lost race for snapshot ${id} contains none of the words that make a DuckLake client retry, ` +
      'so the commit fails'
    return [
      {
        ...common,
        code: 'race-error-not-retryable',
        summary,
        reference: `a text with ${RETRY_WORDS.join(', ')}`,
      },
    ]
  }
  if (end.failure.sqlstate === undefined || isRaceState(end)) return []
  const summary =
    `the lost race for snapshot ${id} has SQLSTATE ${end.failure.sqlstate}: a DuckLake client retries based on the message, ` +
    'but drivers, proxies and other clients rely on the SQLSTATE and give up'
  return [
    {
      ...common,
      code: 'race-sqlstate',
      facts: { ...common.facts, actual: end.failure.sqlstate },
      summary,
      reference: `SQLSTATE ${[...RACE_SQLSTATES].join(' or ')}`,
    },
  ]
}
