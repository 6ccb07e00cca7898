import { type CutShort, isCutShort } from '../../execute/both-sides/cut-short.js'
import type { LoopEnd, Pipeline } from './pipeline.js'
import { Turn } from './turn.js'

export const ALL_DONE: LoopEnd = { kind: 'budget', reason: 'every case was run' }

/**
 * The run loop of every command. It takes cases from the source, runs them, and gives triage its
 * turns, until the source is empty, a limit is reached or the signal is aborted. Throws TargetLost
 * and Interrupted if a case is cut short.
 */
export async function runPipeline<Case, Run = never>(
  pipeline: Pipeline<Case, Run>,
): Promise<LoopEnd> {
  const { source } = pipeline
  const cases =
    Symbol.asyncIterator in source ? source[Symbol.asyncIterator]() : source[Symbol.iterator]()
  let cut: CutShort | undefined
  try {
    await pipeline.start?.()
    return await takeTurns(pipeline, cases)
  } catch (error) {
    if (isCutShort(error)) cut = error
    throw error
  } finally {
    await cases.return?.()
    await pipeline.finish?.(cut)
  }
}

async function takeTurns<Case, Run>(
  pipeline: Pipeline<Case, Run>,
  cases: Iterator<Case> | AsyncIterator<Case>,
): Promise<LoopEnd> {
  const { triage } = pipeline
  for (;;) {
    const isTriageDue = triage?.isDue()
    const end = findEnd(pipeline)
    if (end) {
      while (end.kind === 'budget' && triage?.mayOverrun(end.reason)) await triage.next(true)
      return end
    }
    if (isTriageDue) {
      await triage?.next(false)
      continue
    }
    const next = await cases.next()
    if (!next.done) await takeTurn(pipeline, next.value)
    // Once every case has run, triage gets the rest of the time.
    else if (!(await triage?.next(true))) return ALL_DONE
  }
}

function takeTurn<Case, Run>(pipeline: Pipeline<Case, Run>, first: Case): Promise<void> {
  const turn = () => new Turn(pipeline, () => findEnd(pipeline) !== undefined).run(first)
  return pipeline.aroundTurn ? pipeline.aroundTurn(first, turn) : turn()
}

function findEnd<Case, Run>(pipeline: Pipeline<Case, Run>): LoopEnd | undefined {
  if (pipeline.signal?.aborted) return { kind: 'interrupted' }
  const reason = pipeline.findLimit?.()
  return reason === undefined ? undefined : { kind: 'budget', reason }
}
