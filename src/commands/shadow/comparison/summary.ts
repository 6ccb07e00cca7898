import type { Claim } from '../../../report/events.js'
import { formatCount, pluralize } from '../../../report/numbers.js'
import type { ShadowResult } from './shadow.js'

const TABLES_NAMED_MAX = 20

/** Says how many results were excused, and why. */
export function describeExcuses({ excused }: ShadowResult, compared: number): readonly string[] {
  return [
    `excused ${formatCount(sumCounts(excused))} of ${pluralize(compared, 'result')}`,
    ...[...excused].map(([because, count]) => `excused ${pluralize(count, 'result')}: ${because}`),
  ]
}

/** The evidence that exit code 0 needs. */
export function listClaims(result: ShadowResult, compared: number): readonly Claim[] {
  const [excused, missed] = [sumCounts(result.excused), sumCounts(result.missed)]
  const { tables } = result
  const claims: Claim[] = [
    {
      what: 'the candidate returns the same results',
      unit: 'result',
      asked: compared,
      verified: compared - excused,
      shareMin: 0.5,
      because:
        compared === 0 ? 'no application statement was compared' : 'differences were excused',
    },
  ]
  if (missed > 0)
    claims.unshift({
      what: 'the candidate handles all sessions',
      unit: 'statement',
      asked: compared + missed,
      verified: compared,
      shareMin: 1,
      because: [...result.missed.keys()].join('; '),
    })
  if (tables && tables.written > 0)
    claims.push({
      what: 'the written tables have the same contents',
      unit: 'table',
      asked: tables.written,
      verified: tables.written - tables.unverified.length,
      shareMin: 1,
      // An excuse may hide corruption, which only the table contents can rule out.
      isOptional: excused === 0 && !tables.hasExcusedDifference,
      ...(tables.unverified.length > 0 && {
        because: `no conclusive comparison at a quiet point for ${tables.unverified.slice(0, TABLES_NAMED_MAX).join(', ')}`,
        next: 'start from a fresh copy, and let the application finish its writes before shadow ends',
      }),
    })
  return claims
}

function sumCounts(counts: ReadonlyMap<string, number>): number {
  return [...counts.values()].reduce((total, count) => total + count, 0)
}
