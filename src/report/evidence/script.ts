import { parseCase } from '../../cases/case-file.js'
import { clip, clipLine } from '../../core/clip.js'
import type { MismatchFacts } from '../../core/mismatch-code.js'
import type { Plan } from '../../core/plan.js'
import { VARYING_KEY } from '../../core/state.js'
import { isSignificant, tokenize } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { controlsTransaction, listStatementKinds } from '../../sql/statement-kind.js'
import type { FindingSummary } from '../findings.js'
import { CASE_SCHEMA, removePlaceholders } from '../headline/change-format.js'
import { readFinding, type TypedFinding, type TypedStep } from '../headline/headline-input.js'
import {
  describeProtocolMode,
  getSentText,
  isAftermath,
  SESSION_STEP,
} from '../headline/statement-format.js'
import { pluralize } from '../numbers.js'
import { escapeInvisible, escapeInvisibleLines } from '../visible.js'
import { wrapText } from '../wrap-text.js'
import { selectRelevantSteps } from './relevant-steps.js'
import { isReproduced } from './reproduction.js'

export interface ScriptLimits {
  readonly columns: number
  readonly stepsMax: number
  readonly linesPerStepMax: number
  /** Precedes each line, except where it would become part of a string or of COPY's rows. */
  readonly indent?: string
}

export const WRONG_WRITE = 'the wrong write'

/** For report files. The case file next to them has everything. */
export const FULL_SCRIPT: ScriptLimits = { columns: 200, stepsMax: 12, linesPerStepMax: 12 }

/** Formats the steps that explain a finding as lines of SQL for psql. Comments say how each was sent, and what is left out. */
export function formatScript(finding: FindingSummary, limits = FULL_SCRIPT): readonly string[] {
  const typed = readFinding(finding)
  const { stepIndex, facts } = typed.mismatch
  const { indent = '' } = limits
  const comment = (text: string) => indent + clip(escapeInvisible(`-- ${text}`), limits.columns)
  if (facts.inFlight)
    return facts.inFlight.map((one) =>
      comment(`in flight in ${clipLine(removePlaceholders(one), limits.columns)}`),
    )
  if (facts.touches)
    return [
      comment(
        facts.touches.length > 0
          ? 'the last statements of the clients that name a differing row'
          : 'no statement of the clients names a differing row',
      ),
      ...facts.touches
        .slice(-limits.stepsMax)
        .map((one) => indent + escapeInvisible(clipLine(removePlaceholders(one), limits.columns))),
    ]
  const all = typed.steps.slice(0, (stepIndex ?? Infinity) + 1).filter(hasEffect)
  // Only the whole case is known to show the bug.
  const isWhole = isReproduced(finding) && all.length <= limits.stepsMax
  const shown = isWhole
    ? all
    : selectRelevantSteps(typed, limits.stepsMax).filter((step) => all.includes(step))
  const copied = readCopyRows(finding, shown)
  const hasSessions =
    new Set(shown.filter((step) => !isAftermath(step, typed)).map(({ session }) => session)).size >
    1
  const omitted = all.length - shown.length
  return [
    ...(omitted > 0 ? [comment(describeOmitted(omitted, typed.reduced?.minimal))] : []),
    ...(shown.some(({ text }) => removePlaceholders(text).includes(CASE_SCHEMA))
      ? SCHEMA_SETUP.map((line) => indent + line)
      : []),
    ...shown.flatMap((step) => {
      if (isAftermath(step, typed)) return comment('the next statement fails')
      // The guard has kept this statement from the server, so pasting must not send it either.
      const [answer] = step.actual
      if (answer?.kind === 'not-sent' && step !== typed.steps[stepIndex ?? -1])
        return [
          clipLine(removePlaceholders(step.text), limits.columns),
          `not sent: ${answer.message}`,
        ].map(comment)
      const lines = formatStatement(step, limits)
      const rows = copied.get(typed.steps.indexOf(step))
      const data = rows && rows.length < limits.linesPerStepMax ? [...rows, '\\.'] : []
      const notes = listNotes(step, {
        hasSessions,
        isCulprit: step === typed.steps[stepIndex ?? -1],
        hasData: data.length > 0,
      }).concat(
        describeWrite(step, typed),
        // A terminal shows tabs as spaces.
        data.some((row) => row.includes('\t')) ? 'with a tab between the columns' : [],
      )
      if (notes.length === 0) return [...lines, ...data]
      const last = `${lines.at(-1)}  ${comment(notes.join(', ')).trimStart()}`
      return last.length <= limits.columns + indent.length
        ? [...lines.with(-1, last), ...data]
        : [
            ...wrapText(
              escapeInvisible(clip(notes.join(', '), 2 * limits.columns)),
              limits.columns - 3,
            ).map(comment),
            ...lines,
            ...data,
          ]
    }),
    ...(typed.mismatch.code === 'wrong-final-state' && endsInTransaction(selectRelevantSteps(typed))
      ? [comment('the client disconnects without COMMIT')]
      : []),
    ...listFinalReads(typed).map((line) => indent + line),
    ...(facts.effect &&
    isOfRows(facts) &&
    !facts.detail &&
    !typed.rootCause &&
    !typed.write &&
    !typed.reduced?.minimal
      ? [comment('it is not known which write causes the difference')]
      : []),
  ]
}

/** A reader's first statement opens a new session anyway. */
function hasEffect({ text, session }: TypedStep, at: number, all: readonly TypedStep[]): boolean {
  const isUsed = (step: TypedStep) => step.session === session && !SESSION_STEP.test(step.text)
  return !SESSION_STEP.test(text) || at === all.length - 1 || all.slice(0, at).some(isUsed)
}

/** Some queries name the case's schema, as in a filter of the catalog. */
const SCHEMA_SETUP = [`CREATE SCHEMA ${CASE_SCHEMA};`, `SET search_path = '${CASE_SCHEMA}';`]

const COPY_IN = /^COPY\b.*\bSTDIN\b/is

/** Reads the printable rows of each COPY FROM STDIN from the finding's case, by the index of its step. */
function readCopyRows(
  finding: FindingSummary,
  shown: readonly TypedStep[],
): ReadonlyMap<number, readonly string[]> {
  const rows = new Map<number, readonly string[]>()
  if (!shown.some(({ text }) => COPY_IN.test(text))) return rows
  for (const [at, step] of parseSteps(finding).entries()) {
    const data = step.kind === 'statement' ? step.statement.copyData : undefined
    const lines = data && 'text' in data ? data.text.replace(/\n$/, '').split('\n') : undefined
    // A tab separates the columns, and is safe to print.
    const isPrintable = (line: string) =>
      line.split('\t').every((cell) => escapeInvisible(cell) === cell)
    if (lines?.every((line) => line.length <= FULL_SCRIPT.columns && isPrintable(line)))
      rows.set(at, lines)
  }
  return rows
}

/** Empty if the case is from another release, or if the logged steps are only an excerpt of it. */
function parseSteps(finding: FindingSummary): Plan['steps'] {
  try {
    const { steps } = parseCase(finding.case, finding.id).plan
    return steps.length === finding.steps.length ? steps : []
  } catch {
    return []
  }
}

/** A wrong final state has no statement that shows it, so the script ends with one. */
function listFinalReads({ mismatch, write, steps }: TypedFinding): readonly string[] {
  const { variant, name = '' } = mismatch.facts
  const read = (verb: string, table: string, where = '') =>
    table && steps.length > 0
      ? [escapeInvisible(`${verb} ${removePlaceholders(table)};${where}`)]
      : []
  if (mismatch.stepIndex !== undefined)
    return read('SELECT * FROM', write?.stepIndex === mismatch.stepIndex ? write.table : '')
  const where = mismatch.mismatch === 'nodes' ? '  -- on each node' : '  -- in a new session'
  if (variant === 'columns') return read('DESCRIBE', name, where)
  return isOfRows(mismatch.facts) ? read('SELECT * FROM', name, where) : []
}

function isOfRows({ variant, isQueryOnly }: MismatchFacts): boolean {
  return (variant === 'rows' || `${variant}:` === VARYING_KEY) && !isQueryOnly
}

function isBatch({ text, delivery, driver }: TypedStep): boolean {
  return !delivery && splitStatements(getSentText({ text, driver })).length > 1
}

function describeWrite(step: TypedStep, { write, steps, mismatch }: TypedFinding): string[] {
  const isNamed = write?.kind !== undefined && write.stepIndex !== mismatch.stepIndex
  if (!isNamed || step !== steps[write.stepIndex]) return []
  return [`${WRONG_WRITE}${write.node ? `, through ${write.node}` : ''}`]
}

function describeOmitted(count: number, isMinimal: boolean | undefined): string {
  const steps = `without ${pluralize(count, 'other step')} of the case`
  return isMinimal ? `${steps}; the bug needs all of them` : steps
}

function endsInTransaction(steps: readonly TypedStep[]): boolean {
  return [...Map.groupBy(steps, ({ session }) => session).values()].some(
    (own) =>
      own.flatMap(({ text }) => listStatementKinds(text)).findLast(controlsTransaction) === 'BEGIN',
  )
}

function listNotes(
  step: TypedStep,
  {
    hasSessions,
    isCulprit,
    hasData,
  }: Readonly<Record<'hasSessions' | 'isCulprit' | 'hasData', boolean>>,
): readonly string[] {
  // The result of a fault names its node.
  if (!hasStatement(step.text) && !isCulprit) return step.subject ? [step.subject] : []
  return [
    hasSessions && `session ${step.session}`,
    describeProtocolMode({ delivery: step.delivery }).trim(),
    step.params && `parameters: ${step.params}`,
    isBatch(step) && 'as one query',
    COPY_IN.test(step.text) && !hasData && 'with the rows in the case file',
    !isCulprit && describeFailure(step),
  ].flatMap((note) => note || [])
}

function describeFailure({ expected, actual }: TypedStep): string | undefined {
  const failure = actual.find((one) => one.kind === 'error' || one.kind === 'not-sent')
  const isExpected = expected.some(({ kind }) => kind === 'error')
  if (!failure) return isExpected ? 'should fail' : undefined
  if (failure.kind === 'not-sent') return `not sent: ${failure.message}`
  return isExpected ? 'fails, as expected' : `fails: ${failure.message}`
}

function hasStatement(text: string): boolean {
  return listStatementKinds(text).some(Boolean)
}

/** Breaks lines only between tokens, so that the statement keeps its meaning. */
function formatStatement(
  step: TypedStep,
  { columns, linesPerStepMax, indent = '' }: ScriptLimits,
): string[] {
  const sql = clip(
    removePlaceholders(getSentText(step)).trim().replace(/;$/, ''),
    columns * linesPerStepMax,
  )
  const tokens = tokenize(sql)
  const last = hasStatement(sql) ? tokens.findLast(isSignificant) : undefined
  const words = [indent]
  for (const token of tokens) {
    if (token.kind === 'whitespace') words.push(token.text.includes('\n') ? `\n${indent}  ` : ' ')
    // psql splits a line at each `;`, but sends statements that `\;` joins as one query.
    else if (token.text === ';' && token !== last && isBatch(step)) words[words.length - 1] += '\\;'
    else words[words.length - 1] += token === last ? `${token.text};` : token.text
  }
  const wrapped = words.reduce((done, word) => {
    const width = done.length - done.lastIndexOf('\n') - 1 + word.length
    return width > columns + indent.length && word.startsWith(' ')
      ? `${done}\n${indent} ${word}`
      : done + word
  })
  const lines = escapeInvisibleLines(wrapped)
  const shown = lines.slice(0, linesPerStepMax)
  if (lines.length > shown.length) shown[shown.length - 1] += ' …'
  return shown
}
