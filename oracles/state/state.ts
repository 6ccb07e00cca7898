import {
  defineOracle,
  type Evidence,
  findCatalogRejection,
  type History,
  hasAttempts,
  type Mismatch,
  type MismatchKind,
  type StateReport,
  type StepRecord,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { isSameDefinition } from './definitions.js'

export const state = defineOracle({
  name: 'state',
  summary:
    'After a case, the catalog and table contents are the same on the reference and on every node of the subject.',
  requires: ['duckdb-catalog', 'schemas'],
  readsState: true,
  // Without the commit order of concurrent clients, the correct state is unknown.
  appliesTo: ({ concurrent }) => !concurrent || hasAttempts(concurrent.clients),
  judge: (evidence) => judgeStates(evidence),
})

function judgeStates(evidence: Evidence): Verdict {
  const decided = findInconclusiveVerdict(evidence)
  if (decided) return decided
  const [reference] = filterStateReports(evidence.reference.state)
  const [first, ...others] = filterStateReports(evidence.subject.state)
  if (!reference || !first) return buildInconclusiveVerdict('the final state was not read')
  const nondeterministicObjects = new Set(evidence.unrepeated?.objects)
  const mismatches = [
    ...others.map((node) => compareStateReports(first, node, 'nodes', new Set())),
    compareStateReports(reference, first, 'state', nondeterministicObjects),
  ]
  return verdictOf(
    mismatches.filter((found) => found !== undefined),
    [...nondeterministicObjects].map((what) => ({ what, because: NOT_REPEATED })),
  )
}

const NOT_REPEATED = 'the final state of the reference is nondeterministic'

/**
 * Returns an inconclusive verdict if a statement got no response or ran on only one side, or if a
 * node could not be queried.
 */
function findInconclusiveVerdict(evidence: Evidence): Verdict | undefined {
  const mayWrite = ({ stepIndex }: StepRecord) => !findCatalogRejection(evidence, stepIndex)
  const refused = evidence.subject.records
    .filter(mayWrite)
    .find((record) => isRefused(record, evidence.reference))
  if (refused)
    return buildInconclusiveVerdict(`the subject does not support step ${refused.stepIndex + 1}`)
  const kept = evidence.reference.records
    .filter(mayWrite)
    .find((record) => isWithheldFromOneSide(record, evidence.subject))
  if (kept) return buildInconclusiveVerdict(`step ${kept.stepIndex + 1} was sent to only one side`)
  for (const side of ['reference', 'subject'] as const) {
    const history = evidence[side]
    const lost = history.records.find(
      (record) =>
        !record.isReopened && record.outcomes.some((outcome) => outcome.kind === 'unknown'),
    )
    if (lost)
      return buildInconclusiveVerdict(
        `the outcome of step ${lost.stepIndex + 1} on the ${side} is unknown`,
      )
    for (const report of history.state) {
      if (report.kind === 'unavailable') {
        return buildInconclusiveVerdict(`${side} ${report.node}: ${report.reason}`)
      }
    }
  }
  return undefined
}

const FEATURE_NOT_SUPPORTED = '0A000'

function isRefused({ stepIndex, outcomes }: StepRecord, reference: History): boolean {
  const last = outcomes.at(-1)
  if (last?.kind !== 'error' || last.sqlstate !== FEATURE_NOT_SUPPORTED) return false
  return reference.records[stepIndex]?.outcomes.at(-1)?.kind !== 'error'
}

/** Whether a statement was withheld from one side and succeeded on the other. */
function isWithheldFromOneSide({ stepIndex, outcomes }: StepRecord, subject: History): boolean {
  const answers = [outcomes.at(-1), subject.records[stepIndex]?.outcomes.at(-1)]
  const isNotSent = answers.some((one) => one?.kind === 'error' && one.errorClass === 'not-sent')
  return isNotSent && answers.some((one) => one && one.kind !== 'error')
}

function compareStateReports(
  left: StateReport,
  right: StateReport,
  mismatch: MismatchKind,
  nondeterministicObjects: ReadonlySet<string>,
): Mismatch | undefined {
  const all = new Set([...left.objects.keys(), ...right.objects.keys()])
  const names = [...all].filter((name) => !nondeterministicObjects.has(name)).sort()
  const differing = names.filter(
    (name) => !isSameDefinition(left.objects.get(name), right.objects.get(name)),
  )
  // The first object names the mismatch. List row differences first, so that a server that alters
  // every table's constraints cannot hide lost rows.
  const ofRows = differing.filter(
    (name) =>
      name.startsWith(ROWS) && getColumnSignature(left, name) === getColumnSignature(right, name),
  )
  const ordered = [...new Set([...ofRows, ...differing])]
  if (ordered[0] === undefined) return undefined
  const [variant, name] = ordered[0].split(/:(.*)/s)
  return {
    kind: 'mismatch',
    mismatch,
    code: mismatch === 'nodes' ? 'nodes-diverge' : 'wrong-final-state',
    facts: { variant, name, nodes: [left.node, right.node] },
    stepIndex: undefined,
    summary: `${ordered[0]} differs between ${left.node} and ${right.node}`,
    reference: formatStateReport(left, ordered),
    subject: formatStateReport(right, ordered),
    ignored: [],
  }
}

const ROWS = 'rows:'

/**
 * The names and types of a table's columns, without NOT NULL, defaults and comments. If these
 * differ, the rows differ too.
 */
function getColumnSignature({ objects }: StateReport, rows: string): string | undefined {
  const columns = objects.get(`columns:${rows.slice(ROWS.length)}`)
  return columns?.replaceAll(/ (?:NOT )?NULL\b.*?(?=, "|$)/gs, '')
}

function formatStateReport(report: StateReport, names: readonly string[]): string {
  return [
    report.node,
    ...names.slice(0, 20).map((name) => `${name}: ${report.objects.get(name) ?? 'absent'}`),
  ].join('\n')
}

function filterStateReports(state: Evidence['reference']['state']): readonly StateReport[] {
  return state.flatMap((report) => (report.kind === 'state' ? [report] : []))
}

function buildInconclusiveVerdict(because: string): Verdict {
  return { kind: 'inconclusive', because, ignored: [] }
}
