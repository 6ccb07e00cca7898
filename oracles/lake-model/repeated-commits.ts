import { type Outcome, SqlText, type StepRecord, statementKind } from '../../src/building-blocks.js'
import type { Lake } from './lake.js'
import { Unmodelled } from './mirror.js'

const DONE: Outcome = { kind: 'done', affected: undefined }
const COMMIT = new SqlText('COMMIT')

interface Surroundings {
  /** What the session has sent so far. */
  readonly statements: readonly SqlText[]
  /** The snapshots after the step. */
  readonly listed: Outcome | undefined
}

/**
 * Follows a `kill-in-commit` step, which commits its session's transaction repeatedly. A COMMIT with
 * an unknown outcome was applied if it made a snapshot, and must then be applied completely.
 */
export async function followRepeatedCommits(
  lake: Lake,
  { session, effect }: StepRecord,
  { statements, listed }: Surroundings,
): Promise<void> {
  const { commits = 0, hasUnknownCommit } = effect ?? {}
  const ids = listed?.kind === 'rows' ? listed.rows.map(([id]) => Number(id)) : []
  const added = ids.filter((id) => id > lake.snapshots.newestId).sort((a, b) => a - b)
  const count = commits + (hasUnknownCommit && added.length > commits ? 1 : 0)
  const body = statements.slice(
    statements.findLastIndex(({ text }) => statementKind(text) === 'BEGIN'),
  )
  try {
    for (let at = 0; at < count && !lake.lostBecause; at += 1) {
      for (const sql of [...(at > 0 ? body : []), COMMIT])
        await lake.apply(sql, lake.session(session), DONE)
      // The caller observes the last snapshot, which has to contain every acknowledged commit.
      if (at < added.length - 1) lake.snapshots.observe(ids.filter((id) => id <= (added[at] ?? 0)))
    }
  } catch (error) {
    if (!(error instanceof Unmodelled)) throw error
    lake.lostBecause ??= error.message
  }
  lake.fail(session, 'I')
  lake.session(session).variables.clear()
}
