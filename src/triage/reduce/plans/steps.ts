import { FAULT_SESSION, hasFaultSteps } from '../../../core/fault-step.js'
import { LOCATION } from '../../../core/mismatch-location.js'
import type { Row } from '../../../core/outcome.js'
import type { Plan, Step } from '../../../core/plan.js'
import { controlsTransaction, statementKind } from '../../../sql/statement-kind.js'
import { listSessionMerges } from './removals.js'
import { sliceToRow } from './row-slice.js'
import type { ReduceOptions, Search } from './search.js'
import { findSmallestSlice, generateDependencySlices, generateStatementSlices } from './slice.js'
import { generateStateSlices } from './state-slice.js'
import { minimizeByChunks } from './sweep.js'
import { getStepSql, groupByTransaction } from './transactions.js'

/** Faults make every candidate slow, so the case is first tried without any, then with fewer, and then with only the steps that came with them. */
export async function reduceFaults(search: Search): Promise<void> {
  const { steps } = search.plan
  if (!hasFaultSteps({ steps })) return
  await search.firstSteps([steps.filter(({ kind }) => kind !== 'fault')])
  const { plan } = search
  const faults = plan.steps.filter(({ kind }) => kind === 'fault')
  if (faults.length === 0) return
  await minimizeByChunks(search, faults, (kept) => ({
    ...plan,
    steps: plan.steps.filter((step) => step.kind !== 'fault' || kept.includes(step)),
  }))
  await search.firstSteps([search.plan.steps.filter(({ session }) => session === FAULT_SESSION)])
}

export async function reduceSessions(search: Search): Promise<void> {
  const { plan } = search
  await minimizeByChunks(search, plan.sessions, (kept) => {
    const names = new Set(kept.map(({ name }) => name))
    return { ...plan, steps: plan.steps.filter((step) => names.has(step.session)) }
  })
  await search.repeat((merged) => listSessionMerges(merged).map((one) => one.plan))
}

/**
 * Keeps the steps up to the mismatch. For a final state, and within multi-statement steps, keeps only what it depends on.
 * Returns whether the case now ends with its mismatch. If so, no shorter prefix can reproduce it,
 * and trying one would cost nearly a whole run.
 */
export async function cutToMismatch(
  search: Search,
  { mismatch, combination }: ReduceOptions,
): Promise<boolean> {
  if (!mismatch) return false
  const { plan } = search
  const { stepIndex, summary } = mismatch
  const isOfStep = stepIndex !== undefined
  const upToIt = isOfStep ? plan.steps.slice(0, stepIndex + 1) : plan.steps
  const own = keepOwnSteps(upToIt, combination)
  const ofOwner =
    combination === undefined
      ? []
      : [...generateStatementSlices(own, isOfStep ? undefined : summary), own]
  const guesses = [
    ...ofOwner,
    ...(isOfStep ? guessStepsOfRow(upToIt, mismatch[LOCATION]?.row) : []),
    ...generateStatementSlices(upToIt, isOfStep ? undefined : summary),
    upToIt,
  ]
  await search.firstSteps(guesses)
  const slices = isOfStep ? [] : [...generateStateSlices(search.plan.steps, mismatch)]
  await search.firstSteps(slices)
  return isOfStep && search.plan.steps.length <= upToIt.length
}

/** In a shorter case, a sweep finds the writes of a row almost as quickly. */
const ROW_GUESS_STEPS_MIN = 100

/** A query's wrong row in a long script usually depends only on the writes that mention its key. */
export function guessStepsOfRow(steps: readonly Step[], row: Row | undefined): (readonly Step[])[] {
  return row && steps.length >= ROW_GUESS_STEPS_MIN ? [sliceToRow(steps, row)] : []
}

/** The failing step is usually the last, so the smallest dependency guess comes first. */
export async function reduceEnds(search: Search, isCut: boolean): Promise<void> {
  const likely = findSmallestSlice(search.plan.steps)
  if (likely) await search.firstSteps([likely])
  if (!isCut) await trimTrailingSteps(search)
  await search.firstSteps(generateDependencySlices(search.plan.steps))
}

export async function reduceActions(search: Search): Promise<void> {
  const { steps } = search.plan
  await search.firstSteps([
    steps.filter(({ kind }) => kind === 'statement'),
    steps.filter(({ kind }) => kind !== 'cancel'),
    ...search.plan.sessions.map(({ name }) =>
      steps.filter(({ kind, session }) => kind === 'statement' || session !== name),
    ),
  ])
  await dropTransactionChunks(search)
  await dropTransactions(search)
}

/** Up to this many transactions, trying them one by one is as cheap as halving them. */
const FEW_TRANSACTIONS = 8

async function dropTransactionChunks(search: Search): Promise<void> {
  const { plan } = search
  const groups = groupByTransaction(plan.steps)
  if (groups.filter(({ length }) => length > 1).length <= FEW_TRANSACTIONS) return
  await minimizeByChunks(search, groups, (kept) => {
    const indexes = new Set(kept.flat())
    return { ...plan, steps: plan.steps.filter((_, at) => indexes.has(at)) }
  })
}

export async function removeUnneededSteps(search: Search): Promise<void> {
  const { plan } = search
  await minimizeByChunks(search, plan.steps, (steps) => ({ ...plan, steps }))
}

/** Removes steps from the end, starting with half of them, until the last step is needed for the failure. */
async function trimTrailingSteps(search: Search): Promise<void> {
  for (let size = Math.ceil(search.plan.steps.length / 2); size >= 1;) {
    const { steps } = search.plan
    const sizes = listHalvedSizes(size)
    const found = await search.firstSteps(sizes.values().map((cut) => steps.slice(0, -cut)))
    if (found === undefined) return
    size = Math.min(sizes[found] ?? 1, Math.max(1, Math.floor(search.plan.steps.length / 2)))
  }
}

function listHalvedSizes(size: number): readonly number[] {
  return size <= 1 ? [1] : [size, ...listHalvedSizes(Math.ceil(size / 2))]
}

/** Removes a BEGIN and its COMMIT or ROLLBACK, with or without the session's steps in between. */
async function dropTransactions(search: Search): Promise<void> {
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1) {
    const { steps } = search.plan
    const end = findTransactionEnd(steps, index)
    if (end === undefined) continue
    const session = steps[index]?.session
    const isWithin = (_: Step, at: number) => at >= index && at <= end
    const whole = steps.filter((step, at) => !(isWithin(step, at) && step.session === session))
    const unwrapped = steps.filter((_, at) => at !== index && at !== end)
    await search.firstSteps([whole, unwrapped])
  }
}

/**
 * Returns the index that ends the transaction beginning at `begin`, or undefined if none begins
 * there or it never ends.
 */
function findTransactionEnd(steps: readonly Step[], begin: number): number | undefined {
  const kindAt = (at: number): string => statementKind(getStepSql(steps[at]))
  if (kindAt(begin) !== 'BEGIN') return undefined
  const end = steps.findIndex(
    ({ session }, at) =>
      at > begin && session === steps[begin]?.session && controlsTransaction(kindAt(at)),
  )
  return end >= 0 && kindAt(end) !== 'BEGIN' ? end : undefined
}

/**
 * Tries running the sessions one after another. If that does not reproduce the failure, moves steps
 * next to others of their session.
 */
export async function simplifySchedule(search: Search): Promise<void> {
  await search.repeat((plan) => {
    const before = countSessionSwitches(plan.steps)
    if (search.isStopped || before < plan.sessions.length) return []
    return listReorderings(plan)
      .filter((steps) => countSessionSwitches(steps) < before)
      .map((steps) => ({ ...plan, steps }))
  })
}

function* listReorderings({ sessions, steps }: Plan): Generator<readonly Step[]> {
  const names = sessions.map(({ name }) => name)
  for (const order of [names, names.toReversed()]) {
    yield order.flatMap((name) => steps.filter((step) => step.session === name))
  }
  const blocks = splitIntoSessionBlocks(steps)
  for (const [index, block] of [...blocks.entries()].toReversed()) {
    const session = block[0]?.session
    const isOwn = (other: readonly Step[]) => other[0]?.session === session
    const earlier = blocks.slice(0, index).findLastIndex(isOwn)
    const later = blocks.findIndex((other, at) => at > index && isOwn(other))
    const rest = blocks.toSpliced(index, 1)
    if (earlier >= 0) yield rest.toSpliced(earlier + 1, 0, block).flat()
    if (later >= 0) yield rest.toSpliced(later - 1, 0, block).flat()
  }
}

function splitIntoSessionBlocks(steps: readonly Step[]): readonly (readonly Step[])[] {
  const blocks: Step[][] = []
  for (const step of steps) {
    const last = blocks.at(-1)
    if (last?.[0]?.session === step.session) last.push(step)
    else blocks.push([step])
  }
  return blocks
}

function countSessionSwitches(steps: readonly Step[]): number {
  return Math.max(0, splitIntoSessionBlocks(steps).length - 1)
}

/** Drops the statements of the other combinations. */
export function keepOwnSteps(steps: readonly Step[], number: number | undefined): readonly Step[] {
  return steps.filter(
    (step) =>
      step.kind !== 'statement' || (step.statement.combination?.number ?? number) === number,
  )
}
