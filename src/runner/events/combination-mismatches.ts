import { findMismatchOwners } from '../../compare/combination-owners.js'
import { listWrongData } from '../../compare/wrong-data.js'
import { clip } from '../../core/clip.js'
import { MINOR_MISMATCHES } from '../../core/combination.js'
import { statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { type Mismatch, mismatchesIn } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import type { Basic } from '../../report/basics/basics-summary.js'

/** Hundreds of combinations may fail, and a report shows only a few lines of each. */
const TEXT_LENGTH_MAX = 1_000

/** Finds each combination's worst mismatch, by name. Triage reports only a few of them as findings. */
export function findCombinationMismatches(
  { evidence, verdicts }: Trial,
  profile: Profile,
): ReadonlyMap<string, Basic['difference']> {
  const reported = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
  // These include the differences that an earlier one masks.
  const masked = verdicts
    .filter(({ verdict }) => verdict.kind === 'mismatch')
    .flatMap(({ oracle }) => oracle.judgeEachStep?.(evidence, profile) ?? [])
    .flatMap((verdict) => (verdict ? mismatchesIn(verdict) : []))
  const isMinor = ({ mismatch }: Mismatch) => MINOR_MISMATCHES.includes(mismatch)
  const all = [...reported.filter((one) => !isMinor(one)), ...reported, ...masked]
  const byName = new Map<string, Basic['difference']>()
  // One mismatch of a final state covers the tables of many combinations.
  const listParts = (one: Mismatch) =>
    one.code === 'wrong-final-state' || one.code === 'nodes-diverge'
      ? listWrongData(evidence, one.code === 'nodes-diverge' ? 'nodes' : 'state')
      : []
  for (const one of all) {
    const parts = listParts(one)
    const sql = statementAt(evidence.plan, one.stepIndex ?? -1)?.sql
    for (const { name } of findMismatchOwners(evidence, one)) {
      const own = parts.find(({ owner }) => owner?.name === name)?.mismatch ?? one
      if (!byName.has(name)) byName.set(name, shorten(own, sql))
    }
  }
  return byName
}

function shorten(
  { kind, mismatch, code, facts, stepIndex, summary, reference, subject }: Mismatch,
  sql: string | undefined,
): Basic['difference'] {
  const cut = (text: string): string => clip(text, TEXT_LENGTH_MAX)
  const texts = { summary: cut(summary), reference: cut(reference), subject: cut(subject) }
  return {
    mismatch: { kind, mismatch, code, facts, stepIndex, ...texts, ignored: [] },
    statement: sql && cut(sql),
  }
}
