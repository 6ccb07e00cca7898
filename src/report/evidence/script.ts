import { clip, clipLine } from '../../core/clip.js'
import { groupBy } from '../../core/group-by.js'
import { isSignificant, tokenize } from '../../sql/lexer.js'
import { controlsTransaction, listStatementKinds } from '../../sql/statement-kind.js'
import type { FindingSummary } from '../findings.js'
import { removePlaceholders } from '../headline/change-format.js'
import { readFinding, type TypedFinding, type TypedStep } from '../headline/headline-input.js'
import { describeProtocolMode } from '../headline/statement-format.js'
import { pluralize } from '../numbers.js'
import { escapeInvisible, escapeInvisibleLines } from '../visible.js'
import { selectRelevantSteps } from './relevant-steps.js'

export interface ScriptLimits {
  readonly columns: number
  readonly stepsMax: number
  readonly linesPerStepMax: number
}

export const WRONG_WRITE = 'the wrong write'

/** For report files. The case file next to them has everything. */
export const FULL_SCRIPT: ScriptLimits = { columns: 200, stepsMax: 12, linesPerStepMax: 12 }

/** Formats the steps that explain a finding as lines of SQL for psql. Comments say how each was sent, and what is left out. */
export function formatScript(finding: FindingSummary, limits = FULL_SCRIPT): readonly string[] {
  const typed = readFinding(finding)
  const { stepIndex, facts } = typed.mismatch
  const comment = (text: string) => clip(escapeInvisible(`-- ${text}`), limits.columns)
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
        .map((one) => escapeInvisible(clipLine(removePlaceholders(one), limits.columns))),
    ]
  const shown = selectRelevantSteps(typed, limits.stepsMax)
  const hasSessions = new Set(shown.map(({ session }) => session)).size > 1
  const omitted = Math.min(typed.steps.length, (stepIndex ?? Infinity) + 1) - shown.length
  return [
    ...(omitted > 0 ? [comment(describeOmitted(omitted, typed.reduced?.minimal))] : []),
    ...shown.flatMap((step) => {
      const lines = formatStatement(step.text, limits)
      const notes = listNotes(step, {
        hasSessions,
        isCulprit: step === typed.steps[stepIndex ?? -1],
      }).concat(describeWrite(step, typed))
      if (notes.length === 0) return lines
      const last = `${lines.at(-1)}  ${comment(notes.join(', '))}`
      return last.length <= limits.columns
        ? lines.with(-1, last)
        : [comment(notes.join(', ')), ...lines]
    }),
    ...(typed.mismatch.code === 'wrong-final-state' && endsInTransaction(selectRelevantSteps(typed))
      ? [comment('the client disconnects without COMMIT')]
      : []),
    ...(facts.effect && !facts.detail && !typed.write && !typed.reduced?.minimal
      ? [comment('it is not known which write causes the difference')]
      : []),
  ]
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
  return [...groupBy(steps, ({ session }) => session).values()].some(
    (own) =>
      own.flatMap(({ text }) => listStatementKinds(text)).findLast(controlsTransaction) === 'BEGIN',
  )
}

function listNotes(
  step: TypedStep,
  { hasSessions, isCulprit }: Readonly<Record<'hasSessions' | 'isCulprit', boolean>>,
): readonly string[] {
  // The result of a fault names its node.
  if (!hasStatement(step.text) && !isCulprit) return step.subject ? [step.subject] : []
  return [
    hasSessions && `session ${step.session}`,
    describeProtocolMode({ delivery: step.delivery }).trim(),
    step.params && `parameters: ${step.params}`,
    /^COPY\b.*\bSTDIN\b/is.test(step.text) && 'with the rows in the case file',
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
function formatStatement(text: string, { columns, linesPerStepMax }: ScriptLimits): string[] {
  const sql = clip(removePlaceholders(text).trim().replace(/;$/, ''), columns * linesPerStepMax)
  const tokens = tokenize(sql)
  const last = hasStatement(sql) ? tokens.findLast(isSignificant) : undefined
  const words = ['']
  for (const token of tokens) {
    if (token.kind === 'whitespace') words.push(token.text.includes('\n') ? '\n  ' : ' ')
    else words[words.length - 1] += token === last ? `${token.text};` : token.text
  }
  const wrapped = words.reduce((done, word) => {
    const width = done.length - done.lastIndexOf('\n') - 1 + word.length
    return width > columns && word.startsWith(' ') ? `${done}\n ${word}` : done + word
  })
  const lines = escapeInvisibleLines(wrapped)
  const shown = lines.slice(0, linesPerStepMax)
  if (lines.length > shown.length) shown[shown.length - 1] += ' …'
  return shown.map((line) => clip(line, columns))
}
