import { clip } from '../../core/clip.js'
import { DIAGNOSES, formatDiagnosis, printNoEffect } from '../../core/compat/diagnoses.js'
import { isProtocolTestCode } from '../../core/protocol-test.js'
import { OUTAGE_ORACLE } from '../../core/verdict.js'
import { splitStatements } from '../../sql/split.js'
import { isDml } from '../../sql/statement-classes.js'
import { isCommitOrRollback, statementKind } from '../../sql/statement-kind.js'
import { pluralize } from '../numbers.js'
import { collapseToOneLine, escapeInvisible } from '../visible.js'
import { describeBehavior } from './behavior.js'
import {
  formatExpected,
  formatSides,
  removePlaceholders,
  resolvePgTypeName,
  shortenObjectName,
  simplifyPlaceholders,
} from './change-format.js'
import {
  capitalize,
  fitToLine,
  formatPrevious,
  HEADLINE_LENGTH_MAX,
  joinText,
  renderMismatch,
} from './describe-mismatch.js'
import {
  describeHang,
  describeIgnoredCancel,
  describeLostConnection,
  describeWrongError,
  describeWrongOutcome,
} from './error-format.js'
import {
  type HeadlineInput,
  isRejectedStep,
  readFinding,
  type TypedFinding,
} from './headline-input.js'
import { describeProtocol } from './protocol-format.js'
import { describeScope, formatNameList } from './scope.js'
import {
  appendContext,
  describeContext,
  describeProtocolMode,
  formatAfterStep,
  formatAtStatement,
  getMismatchSql,
  getMismatchStep,
  STATEMENT_LENGTH_MAX,
} from './statement-format.js'
import { describeWrongValue } from './value-format.js'

/**
 * Oracles that check a guarantee instead of comparing results. Their summary already describes the
 * effect on clients.
 */
const GUARANTEE_ORACLES = ['acknowledged-writes', 'commit-protocol', 'isolation', OUTAGE_ORACLE]

/** Builds a one-line sentence that describes the bug as a client sees it: what is wrong, the expected and actual result, and where. */
export function buildHeadline(finding: HeadlineInput): string {
  return capitalize(buildSentence(readFinding(finding))) + formatPrevious(finding.mismatch)
}

/** Builds the title under which every report lists a finding: what the server did, or else its headline. */
export function buildTitle(logged: HeadlineInput): string {
  const typed = readFinding(logged)
  const steps = typed.steps.map((step) => ({ ...step, text: removePlaceholders(step.text) }))
  const finding = { ...typed, steps, statement: removePlaceholders(typed.statement ?? '') }
  const isGuarantee = GUARANTEE_ORACLES.includes(finding.oracle ?? '')
  const behavior = isGuarantee ? undefined : describeBehavior(finding)
  const sentence = buildSentence(finding, behavior && removePlaceholders(behavior))
  const startsWithSql = sentence.split(' ', 1)[0] === getMismatchSql(finding).split(' ', 1)[0]
  return startsWithSql ? sentence : capitalize(sentence)
}

function buildSentence(finding: TypedFinding, behavior?: string): string {
  const { mismatch, oracle = '', staleDiagnosis: stale } = finding
  if (finding.headline !== undefined) return escapeInvisible(finding.headline)
  if (isProtocolTestCode(mismatch.code)) return escapeInvisible(mismatch.summary)
  const snapshot = mismatch.facts.divergence?.snapshot
  if (stale) return `${formatDiagnosis(stale)} (reproduced by a dedicated test case)`
  const ofKind = GUARANTEE_ORACLES.includes(oracle)
    ? describeWithProtocolMode
    : DESCRIBERS[mismatch.mismatch]
  const sentence =
    describeDataLoss(finding) ??
    describeDivergingWrite(finding) ??
    describeWrongWrite(finding) ??
    describeIgnoredCancel(finding) ??
    behavior ??
    ofKind?.(finding) ??
    mismatch.summary
  const round = mismatch.facts.round && `after ${mismatch.facts.round}`
  const said = [round, describeEngineBug(finding), refineDiagnosis(finding), sentence]
    .filter(Boolean)
    .join(': ')
  const conditions = [
    finding.status === 'flaky' && 'intermittent',
    mismatch.facts.effect && !finding.write && !finding.reduced && finding.combinations?.[0],
    mismatch.facts.touches && !round && 'with concurrent clients',
    finding.rootCause ? undefined : describeDriverSession(finding),
    snapshot !== undefined
      ? `with concurrent writers, from snapshot ${snapshot} on`
      : describeSessionCount(finding),
  ].filter(Boolean)
  const suffix = conditions.length > 0 ? ` (${collapseToOneLine(conditions.join(', '))})` : ''
  const clipped = fitToLine(said, mismatch)
  return clipped + suffix + rewriteOf(finding) + (behavior ? '' : describeScope(finding, said))
}

/** A write that a failover loses looks like a lost update to the next transaction, so the headline leads with the loss. */
function describeDataLoss({ mismatch, symptom }: TypedFinding): string | undefined {
  const faults = mismatch.mismatch === 'lost-commit' && symptom?.faults
  if (!faults) return undefined
  const how =
    mismatch.code === 'lost-update'
      ? 'an acknowledged commit is lost, and a later transaction uses the old value'
      : mismatch.summary
  return `data loss under injected faults (${faults}): ${how}`
}

/**
 * Names the protocol mode if it matters. A minimal case uses a simple query unless the bug needs a
 * different mode.
 */
function describeWithProtocolMode(finding: TypedFinding): string | undefined {
  const isNeeded = finding.reduced?.minimal && describeProtocolMode(getMismatchStep(finding))
  return isNeeded ? `${finding.mismatch.summary},${formatAtStatement(finding)}` : undefined
}

/** The headline does not claim that the real client fails. It may ignore the error, or send other messages for the reduced statement. */
function describeDriverSession(finding: TypedFinding): string | undefined {
  const { driver } = (finding.mismatch.stepIndex !== undefined && getMismatchStep(finding)) || {}
  return driver && `in a simulated ${driver} session`
}

/** If standalone DuckDB differs under other settings, the bug is in DuckDB rather than in the server. */
function describeEngineBug({ engineSettings: settings }: TypedFinding): string | undefined {
  return settings && `DuckDB itself returns a different result with ${settings}`
}

/** The rewritten text is added after the headline is clipped, so that a long error does not cut it off. */
function rewriteOf({ rewritten }: TypedFinding): string {
  const text =
    rewritten && clip(collapseToOneLine(simplifyPlaceholders(rewritten)), HEADLINE_LENGTH_MAX / 2)
  return text ? `; the server rewrites the statement to ${text}` : ''
}

/**
 * Refines a "has no effect" diagnosis. It names the setting, since others may work. For a failed
 * statement, the missing effect is the abort of its transaction.
 */
function refineDiagnosis({
  diagnosis,
  noEffect,
  steps,
  mismatch,
}: TypedFinding): string | undefined {
  const { kind, isRepeated } = noEffect ?? {}
  const meant = steps
    .slice(0, mismatch.stepIndex)
    .filter(({ text }) => statementKind(text) === kind)
  if (!isRepeated && meant.length > 0 && meant.every(isRejectedStep))
    return 'an error does not abort its transaction'
  const names = steps.flatMap(({ text }) => SETTING.exec(text)?.[1] ?? [])
  if (kind === 'SET' && names.length === 1) return printNoEffect(`SET ${names}`, isRepeated)
  return diagnosis && formatDiagnosis(diagnosis)
}

const SETTING = /^SET (?:SESSION |LOCAL |GLOBAL )?(TIME ZONE|\w+)/i

/**
 * A minimal case has a second session only if the bug needs it, so the last statement alone would
 * mislead.
 */
function describeSessionCount({ steps, reduced, diagnosis }: TypedFinding): string | undefined {
  if (diagnosis === DIAGNOSES.sharedConnection) return undefined
  const { size } = new Set(steps.map(({ session }) => session))
  return reduced?.minimal && size > 1 ? `with ${size} sessions` : undefined
}

const ROW_EFFECTS = {
  missing: 'missing rows on some nodes',
  extra: 'extra rows on some nodes',
  changed: 'different values on the nodes',
} as const

/** Names the write after which the nodes differ, and what it does to them. */
function describeDivergingWrite(finding: TypedFinding): string | undefined {
  const { write, steps, mismatch, reduced } = finding
  const step = steps[write?.stepIndex ?? -1]
  if (!write?.effect || !step || mismatch.mismatch !== 'nodes') return undefined
  const { variant = 'rows' } = write.facts ?? {}
  const object = `the ${variant} ${variant.endsWith('s') ? 'of ' : ''}${shortenObjectName(write.table)}`
  const state = write.effect === 'changed' ? 'different on the' : 'on only some'
  const effect = variant === 'rows' ? ROW_EFFECTS[write.effect] : `${object} ${state} nodes`
  // The function may be clipped, or in the table's definition.
  const call = / with (\S+)/.exec(write.kind ?? '')?.[1]
  const sql = clip(collapseToOneLine(step.text), STATEMENT_LENGTH_MAX)
  const hidden = call && !sql.toLowerCase().includes(call) ? `, which uses ${call},` : ''
  const mode = describeProtocolMode(reduced?.minimal ? step : { delivery: step.delivery })
  const lead = write.kind?.includes('in a batch') ? 'the batch ' : ''
  return `${lead}${sql}${mode}${hidden} leaves ${effect}`
}

/** Names the write that left wrong rows, if the statement with the mismatch only reads them. */
function describeWrongWrite(finding: TypedFinding): string | undefined {
  const { write, steps, mismatch, tablePresence: presence } = finding
  if (write && mismatch.code === 'missing-results')
    return `a batch loses the writes after its first ${pluralize(getMismatchStep(finding)?.actual.length ?? 0, 'statement')}: ${getMismatchSql(finding)}`
  if (!write || write.stepIndex === mismatch.stepIndex) return undefined
  const where = mismatch.mismatch === 'nodes' ? ' on one node' : ''
  const table = shortenObjectName(write.table)
  const step = steps[write.stepIndex]
  const before = steps.slice(0, write.stepIndex).findLast((one) => one.session === step?.session)
  const isAborted =
    isCommitOrRollback(statementKind(step?.text ?? '')) &&
    before?.expected.some(({ kind }) => kind === 'error')
  const text = `${isAborted ? 'an error and ' : ''}${trimToFirstWrite(table, step?.text ?? '')}`
  const after = formatAfterStep(step && { ...step, text })
  if (presence)
    return `table ${table} ${presence === 'missing' ? 'is missing' : 'should not exist'}${where}${after}`
  const { problem, detail = problem } = renderMismatch({ ...write, mismatch: 'row-count' })
  return `wrong rows in ${table}${where}${after}: ${detail}`
}

/**
 * Drops the statements before the first write to this table, because only the start of a batch fits
 * into a headline.
 */
function trimToFirstWrite(table: string, batch: string): string {
  const name = table.slice(table.lastIndexOf('.') + 1)
  const all = splitStatements(batch)
  const onIt = all.filter(({ text }) => text.split(/\W+/).includes(name))
  const first = onIt.find(({ text }) => isDml(statementKind(text))) ?? onIt[0]
  return first && first !== all[0] ? `…; ${batch.slice(first.start)}` : batch
}

function describeFinalState({ mismatch, steps, reduced }: TypedFinding): string {
  const text = renderMismatch(mismatch)
  // The last step is known to matter only in a minimal case.
  return joinText(text, reduced?.minimal && text.detail ? formatAfterStep(steps.at(-1)) : '')
}

function describeAtStatement(finding: TypedFinding): string {
  const text = renderMismatch(finding.mismatch)
  const where = formatAtStatement(finding)
  return text.detail === undefined ? joinText(text, where) : appendContext(joinText(text), where)
}

type Describer = (finding: TypedFinding) => string | undefined

const DESCRIBERS: Readonly<Record<string, Describer>> = {
  value: describeWrongValue,
  'row-count': describeAtStatement,
  'affected-rows': describeAtStatement,
  order: (finding) => {
    const nulls = describeMovedNulls(finding)
    const context = describeContext(finding)
    return nulls ? appendContext(nulls, context) : `wrong row order${context}`
  },
  'column-names': describeAtStatement,
  crash: describeLostConnection,
  hang: describeHang,
  outcome: describeWrongOutcome,
  'error-class': describeWrongError,
  status: (finding) => {
    const hasFailed = getMismatchStep(finding)?.actual[0]?.kind === 'error'
    const text = joinText(renderMismatch(finding.mismatch), hasFailed ? ' after an error' : '')
    return appendContext(text, formatAtStatement(finding))
  },
  tag: (finding) => {
    const [said = '', kinds] = getActualAndExpected(finding)
    if (said === '') return describeAtStatement(finding)
    if (
      kinds.every((one) => one.startsWith('ROLLBACK')) &&
      statementKind(getMismatchSql(finding)) === 'COMMIT'
    )
      return `wrong command tag: expected ROLLBACK, got ${said}, so clients treat a failed transaction as committed`
    // The tag may be wrong only for some statements of this kind, so show the statement.
    const only = kinds.length === 1 && clip(getMismatchSql(finding), STATEMENT_LENGTH_MAX)
    const change = formatExpected(formatNameList(kinds), said)
    return `wrong command tag: ${change}${only ? `, at ${only}` : ''}`
  },
  type: (finding) => {
    const [said = '', types] = getActualAndExpected(finding)
    if (said === '') return describeAtStatement(finding)
    if (finding.mismatch.code === 'lost-precision')
      return `missing precision in the column type: expected ${formatNameList(types)}${describeProtocolMode(getMismatchStep(finding))}`
    // The minimal case needs the function, so other columns of that type are correct.
    if (finding.sighting?.uses?.length)
      return appendContext(
        `wrong column type: ${formatExpected(formatNameList(types), said)}`,
        formatAtStatement(finding),
      )
    return `wrong column type: ${formatExpected(formatNameList(types), said)}`
  },
  protocol: describeProtocol,
  state: describeFinalState,
  nodes: describeFinalState,
}

/**
 * Describes a single-column result whose only fault is that NULLs sort at the wrong end. Undefined
 * otherwise.
 */
function describeMovedNulls(finding: TypedFinding): string | undefined {
  const [ours = [], theirs = []] = formatSides(finding.mismatch).map((rows) =>
    rows.split('\n').slice(1),
  )
  const values = (rows: readonly string[]) => rows.filter((one) => one !== 'NULL').join('\n')
  const [right, said] = [ours, theirs].map((rows) =>
    rows[0] === 'NULL' ? 'first' : rows.at(-1) === 'NULL' && 'last',
  )
  const isMoved = right && said && right !== said && values(ours) === values(theirs)
  if (!isMoved) return undefined
  // A server may follow PostgreSQL on purpose. Say so, so that its developers can mark the finding as known.
  const isAsPostgres = said === 'first' && /\bDESC$/.test(getMismatchSql(finding))
  return `wrong NULL order: expected NULLs ${right}, got NULLs ${said}${isAsPostgres ? " (PostgreSQL's default)" : ''}`
}

/** Returns the wrong tag or type that the subject reports, and the distinct expected ones. */
function getActualAndExpected({
  mismatch,
  symptom,
  otherSymptoms,
}: TypedFinding): readonly [string, readonly string[]] {
  const { expected, actual } = mismatch.facts
  const first = expected && actual ? { expected, actual } : symptom?.replacement
  const isCount = mismatch.code === 'wrong-column-count'
  if (!first || isCount || stripTagCounts(first.expected) === stripTagCounts(first.actual))
    return ['', []]
  const all = [first, ...otherSymptoms.flatMap(({ replacement }) => replacement ?? [])]
  const names = all.flatMap(({ actual }) => resolvePgTypeName(actual) ?? [])
  const name = [...new Set(names)].join(' or ') || stripTagCounts(first.actual)
  // The same finding may also have symptoms of other kinds.
  const wordOf = (text: string) => text.split(' ', 1)[0]
  const alike = all.filter(({ actual }) => wordOf(actual) === wordOf(first.actual))
  return [name, [...new Set(alike.map((one) => stripTagCounts(one.expected)))]]
}

/** Turns `INSERT 0 1` or `INSERT n n` into `INSERT`. */
function stripTagCounts(tag: string): string {
  return tag.replace(/^([A-Z ]+?)(?: (?:n|\d+))+$/, '$1')
}
