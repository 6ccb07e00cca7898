import { clip } from '../../core/clip.js'
import { statementKind } from '../../sql/statement-kind.js'
import { parseMarked } from '../../values/postgres/column-reader.js'
import { collapseToOneLine } from '../visible.js'
import { describeCause, formatDiagnosis, refineNoEffect } from './cause-format.js'
import { removePlaceholders } from './change-format.js'
import { buildTitle, findUntoldSummary } from './headline.js'
import { type HeadlineInput, readFinding, type TypedFinding } from './headline-input.js'
import { formatNameList, listAffectedTypes, listGroupTypes } from './scope.js'
import {
  describeProtocolMode,
  getMismatchSql,
  getMismatchStep,
  getSqlSentToSubject,
  isAftermath,
  nameStatement,
} from './statement-format.js'

const LIST_LENGTH_MAX = 70
const NOTE_LENGTH_MAX = 280

/** Lists the lines that follow a finding's SQL and results: what its headline has no room for. */
export function listNotes(logged: HeadlineInput): readonly string[] {
  const finding = readFinding(logged)
  const { diagnosis, rewritten, mismatch } = finding
  const { cell, type = '' } = mismatch.facts
  const reads = parseMarked(cell?.actual ?? '', type)?.reads
  const isCauseUntold = diagnosis && describeCause(finding).length === 0
  return [
    findUntoldSummary(logged),
    isCauseUntold && `cause: ${refineNoEffect(finding) ?? formatDiagnosis(diagnosis)}`,
    rewritten && `the server rewrites the statement to ${rewritten}`,
    !reads?.startsWith('oid ') && reads,
    listConditions(finding).join('; '),
    describeScope(finding, buildTitle(logged)),
  ].flatMap((note) =>
    note ? clip(collapseToOneLine(removePlaceholders(note)), NOTE_LENGTH_MAX) : [],
  )
}

/** Mismatch kinds that often depend on the protocol mode, which their headlines do not imply. */
const MODE_KINDS = ['outcome', 'status', 'tag', 'crash', 'hang']

/** Says in one line when the bug occurs, for a report that omits the SQL. Empty if nothing special is known to matter. */
export function describeConditions(logged: HeadlineInput): string {
  const finding = readFinding(logged)
  const { steps, write, reduced, sighting, status } = finding
  const own = getMismatchStep(finding)
  const culprit = own && isAftermath(own, finding) ? steps[steps.indexOf(own) - 1] : own
  const step = write ? steps[write.stepIndex] : culprit
  // Reduction turns every statement into a simple query if the bug allows it.
  const isNeeded = reduced?.minimal || sighting?.format
  // Until then, a reader who tries a simple query may not see the bug.
  const mayMatter = MODE_KINDS.includes(finding.mismatch.mismatch) && !step?.params && !step?.driver
  const used = describeProtocolMode(step).trim()
  const mode = used && (isNeeded ? used : mayMatter && `seen ${used}`)
  return collapseToOneLine(
    [mode || [], status === 'flaky' ? 'intermittent' : [], listConditions(finding)]
      .flat()
      .join('; '),
  )
}

/** Returns what a general headline had no room for, on one line: the server's error, or else the SQL behind `a query`. */
export function quoteOmitted(logged: HeadlineInput): string {
  const finding = readFinding(logged)
  const { steps, write, mismatch } = finding
  const title = buildTitle(logged).toLowerCase()
  if (title.includes(': ') || describeCause(finding).length > 0) return ''
  const step = steps[(write ?? mismatch).stepIndex ?? -1]
  const [sql = '', general = ''] = step ? nameStatement(step) : []
  const { code, facts } = mismatch
  const missed = code === 'missing-error' && title.endsWith('instead of failing') && facts.detail
  const error =
    !write && (missed ? `expected: ${missed}` : code === 'unexpected-error' && facts.detail)
  const isVague =
    step &&
    sql !== general &&
    // Other values of that type may work.
    (title.includes(' on a value of type ') ||
      (title.includes(general.toLowerCase()) && !title.includes('a query for ')))
  return collapseToOneLine(removePlaceholders(error || (isVague ? getSqlSentToSubject(step) : '')))
}

function listConditions(finding: TypedFinding): readonly string[] {
  const { mismatch, rootCause, engineSettings, symptom, reduced, steps } = finding
  const { round, touches, divergence, stepIndex } = { ...mismatch, ...mismatch.facts }
  const faults = mismatch.mismatch === 'lost-commit' && symptom?.faults
  const { size } = new Set(steps.map(({ session }) => session))
  // The real client may ignore the error, or send other messages for the reduced statement.
  const driver = !rootCause && steps[stepIndex ?? -1]?.driver
  return [
    finding.variations && `only ${finding.variations.map(({ phrase }) => phrase).join(' and ')}`,
    engineSettings && `DuckDB itself returns a different result ${engineSettings}`,
    round ? `after ${round}` : faults && `under injected faults: ${faults}`,
    touches && !round && 'with concurrent clients',
    divergence && `with concurrent writers, from snapshot ${divergence.snapshot} on`,
    reduced?.minimal && size > 1 && !rootCause && !divergence && `with ${size} sessions`,
    driver && `in a simulated ${driver} session`,
    describeQualifiedName(finding),
  ].flatMap((condition) => condition || [])
}

/** The guard qualifies the name of a temporary table. If the error is about that name, the printed SQL alone may succeed. */
function describeQualifiedName(finding: TypedFinding): string | undefined {
  const { actual } = finding.mismatch
  const [qualified, name = ''] = (actual.kind === 'error' && TEMPORARY.exec(actual.message)) || []
  const sql = getMismatchSql(finding)
  const isAdded = qualified !== undefined && sql.includes(name) && !TEMPORARY.test(sql)
  return isAdded ? `sent with the name ${qualified}` : undefined
}

const TEMPORARY = /\btemp\.(?:main\.)?(\w+)/i

/** Mismatch kinds that the statement itself causes. Wrong rows, by contrast, may come from any earlier step. */
const STATEMENT_KINDS = ['outcome', 'status', 'protocol', 'tag', 'affected-rows', 'crash', 'hang']

/** Names the types or statements of the group that the headline omits. */
function describeScope(finding: TypedFinding, title: string): string | undefined {
  const { mismatch, scope, seenAt = [], status } = finding
  const named = title.split(/[\s,:]+/)
  const all = mismatch.facts.type ? listGroupTypes(finding) : listAffectedTypes(finding)
  const types = all.slice(1).filter((type) => !named.includes(type))
  if (types.length > 0) return `also with ${formatNameList(types, LIST_LENGTH_MAX, Infinity)}`
  if (status === 'unconfirmed' || !STATEMENT_KINDS.includes(mismatch.mismatch)) return undefined
  const kinds = new Set([...(scope?.statements ?? []), ...seenAt])
  kinds.delete(statementKind(getMismatchSql(finding)))
  return kinds.size > 0
    ? `also at ${formatNameList([...kinds], LIST_LENGTH_MAX, Infinity)}`
    : undefined
}
