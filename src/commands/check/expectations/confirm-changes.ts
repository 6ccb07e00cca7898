import type { Oracle } from '../../../core/verdict.js'
import {
  CONFIRMATION_RUNS,
  type Confirmation,
  judgeReruns,
  rerun,
  type Tally,
} from '../../../triage/confirm/reruns.js'
import { formatCheckId } from './check-result.js'
import { addPrevious, type Change, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { excuseChecked } from './excuse-checks.js'
import type { ExpectedCase } from './expected-case.js'
import {
  RERUNS_MAX,
  type Suspect,
  suspectFixes,
  suspectRates,
  suspectRegressions,
} from './suspects.js'

/** The verdicts of one run of a case. It has several if the run was retried. */
export type Verdicts = readonly [CaseVerdict, ...CaseVerdict[]]

interface Round {
  readonly verdicts: Verdicts
  readonly keys: ReadonlySet<string | undefined>
}

/** A suspect, and what the other runs have said about it so far. */
interface Question extends Suspect {
  readonly verdict: CaseVerdict
  reruns: Tally
}

interface RerunOptions {
  readonly runAgain: () => Promise<Verdicts>
  readonly oracles: readonly Oracle[]
}

/**
 * Reruns a case until a regression is confirmed or no question is open, and excuses the mismatches that are no
 * regression. A rerun is judged like the first run. Returns the verdict with the regression, or else the first one.
 */
export async function confirmChanges(
  first: Verdicts,
  expected: ExpectedCase,
  { runAgain, oracles }: RerunOptions,
): Promise<CaseVerdict> {
  const [original] = first
  const rounds: Round[] = []
  const questions: Question[] = []
  const add = (verdicts: Verdicts): Round => {
    const asked = verdicts.flatMap((one) => ask(suspectRegressions(one, expected, oracles), one))
    const round = { verdicts, keys: new Set(asked.map(({ key }) => key)) }
    for (const one of questions) count(one, round)
    for (const one of asked) for (const other of rounds.slice(-one.runsMax)) count(one, other)
    questions.push(...asked)
    rounds.push(round)
    for (const one of verdicts)
      if (!one.changes.some(isRegression)) excuseChecked(one, expected.expectations)
    return round
  }
  add(first)
  const rates = ask(suspectRates(original, expected), original)
  const fixes = ask(expected.confirmsFixes ? suspectFixes(original, expected) : [], original)
  // The step that an experiment left out may have a new bug too, which shows when its old one does not strike.
  const runsMin = original.changes.some(({ kind }) => kind === 'flaky') ? CONFIRMATION_RUNS : 0
  questions.push(...rates, ...fixes)
  const findRegression = (): Question | undefined =>
    questions.find((one) => isRegression(one.change) && answer(one) === 'confirmed')
  await rerun(async () => add(await runAgain()), {
    runsMax: RERUNS_MAX,
    isDecided: ({ length }) =>
      findRegression() !== undefined ||
      (length >= runsMin && questions.every((one) => answer(one) !== 'open')),
  })
  const byChange = Map.groupBy(questions, ({ change }) => change)
  for (const one of rounds.flatMap(({ verdicts }) => verdicts))
    if (one.changes.some(isRegression))
      excuseChecked(markFlaky(one, byChange), expected.expectations)
  const decisive = markFlaky(findRegression()?.verdict ?? original, byChange)
  const risen = rates.filter((one) => one.verdict.run === decisive.run).flatMap(describeRise)
  const passing = new Set(fixes.filter(isRefuted).map(({ change }) => change))
  const replaced = new Set(risen.map(formatCheckId))
  const kept = decisive.changes.filter(
    (one) => !passing.has(one) && !replaced.has(formatCheckId(one)),
  )
  return { ...decisive, changes: [...kept, ...risen] }
}

function ask(suspects: readonly Suspect[], verdict: CaseVerdict): Question[] {
  return suspects.map((one) => ({ ...one, verdict, reruns: { seen: 0, of: 0 } }))
}

function answer({ doubt, reruns, runsMax }: Question): Confirmation {
  return judgeReruns(doubt, reruns, runsMax)
}

function isRefuted(question: Question): boolean {
  return answer(question) === 'unconfirmed'
}

/** An answer is final: testing a rate again with every further run would find a rise by chance. */
function count(question: Question, { verdicts, keys }: Round): void {
  if (answer(question) !== 'open') return
  const { isShownBy, key, reruns } = question
  const isShown = isShownBy ? isShownBy(verdicts[0]) : keys.has(key)
  question.reruns = { seen: reruns.seen + Number(isShown), of: reruns.of + 1 }
}

/** If the case fails while a question is open, its regression stands, because it may be a consequence. */
function markFlaky(verdict: CaseVerdict, asked: ReadonlyMap<Change, Question[]>): CaseVerdict {
  const mark = (one: Change): Change => {
    const own = isRegression(one) ? asked.get(one) : undefined
    return own?.every(isRefuted) ? { ...one, ...own[0]?.excuse, kind: 'flaky' } : one
  }
  return { ...verdict, changes: verdict.changes.map(mark) }
}

/** Returns the change of an unstable check whose rate has risen. */
function describeRise(question: Question): Change | [] {
  const { change, doubt, reruns } = question
  const { result } = change
  if (answer(question) !== 'confirmed') return []
  if (!isRegression(change) || !result?.failure || typeof doubt !== 'object') return change
  const previous = `in ${doubt.failed} of ${doubt.runs} runs, now in ${reruns.seen} of ${reruns.of}`
  return { ...change, result: { ...result, failure: addPrevious(result.failure, previous) } }
}
