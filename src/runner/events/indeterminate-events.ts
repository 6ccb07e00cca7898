import type { Evidence } from '../../core/history.js'
import { type Reply, warningOfLoss } from '../../core/outcome.js'
import { describeIndeterminateCommits } from '../../execute/both-sides/indeterminate-commits.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { isCommit, isCommitText } from '../../execute/ends-connection.js'
import type { EventBody } from '../../report/events.js'
import { buildNote } from '../../report/note.js'

export function listLossIncidents(
  { commits = [], lost = [], evidence }: Trial,
  { reference, subject }: Sides,
  where: string,
): readonly EventBody[] {
  const undecided = describeIndeterminateCommits(commits)
  const told = [
    undecided,
    describeCommitsAtRisk(evidence),
    describeShortenedSeries(evidence),
  ].flatMap((detail) => (detail === undefined ? [] : [{ target: subject.facts.name, detail }]))
  const again = lost.map((reason) => ({
    target: reference.facts.name,
    detail: `${reason}; replaying the recorded client statements on the reference, without rerunning the clients`,
  }))
  return [...told, ...again].map(({ target, detail }) => buildNote(target, `${where}: ${detail}`))
}

function describeShortenedSeries({ concurrent }: Evidence): string | undefined {
  const details = (concurrent?.clients ?? [])
    .flat()
    .flatMap((one) => (one.kind === 'note' && one.note.kind === 'shortened' ? one.note.detail : []))
  return details.length > 0 ? `${details.join('; ')}; increase --duration` : undefined
}

function describeCommitsAtRisk(evidence: Evidence): string | undefined {
  const warnings = listCommitReplies(evidence).flatMap((reply) => warningOfLoss(reply) ?? [])
  const [first] = warnings
  if (!first) return undefined
  const [many, they] =
    warnings.length === 1 ? ['1 commit was', 'it'] : [`${warnings.length} commits were`, 'they']
  return (
    `${many} acknowledged with a warning (${first.sqlstate}: ${first.message}): ${they} may be lost; ` +
    'a DuckLake client never sees warnings, so it assumes that the commit succeeded'
  )
}

function listCommitReplies({ plan, subject, concurrent }: Evidence): readonly Reply[] {
  const ofClients = (concurrent?.clients ?? []).flat()
  const statementEvents = ofClients.flatMap((event) => (event.kind === 'statement' ? [event] : []))
  return [
    ...(concurrent
      ? []
      : subject.records.filter(({ stepIndex }) => isCommit(plan.steps[stepIndex]))),
    ...statementEvents.filter(({ statement }) => isCommitText(statement.sql)),
  ]
}
