import type { Concurrency, Pipeline } from './pipeline.js'
import { runInWorkerPool } from './worker-pool.js'

/** A turn stops taking cases once this many per worker wait to run alone. */
const EXCLUSIVE_PER_WORKER_MAX = 16

interface TakenCase<Case, Run> {
  readonly one: Case
  /** Set once a worker has executed the case. */
  run?: Run
}

/**
 * Runs one case, and beside it as many further cases as the workers and the source allow. Cases
 * are logged in the order of the source, so the events do not depend on the number of workers.
 */
export class Turn<Case, Run> {
  /** The cases that are not logged yet. */
  private readonly taken: TakenCase<Case, Run>[] = []
  private exclusiveCount = 0
  /** A case that did not pass needs the targets for itself, so no further case starts. */
  private hasFailure = false

  constructor(
    private readonly pipeline: Pipeline<Case, Run>,
    private readonly mustStop: () => boolean,
  ) {}

  async run(first: Case): Promise<void> {
    const { concurrency } = this.pipeline
    if (!concurrency) return this.pipeline.run(first)
    if (!concurrency.mayShare(first)) return this.runAlone(first, concurrency)
    const own = this.take(first)
    const second =
      concurrency.workers.count > 1 ? this.takeShareable(first, concurrency) : undefined
    try {
      if (second) await this.runConcurrently([own, second], concurrency)
      for (let next = this.taken.shift(); next; next = this.taken.shift())
        await this.complete(next, concurrency)
    } finally {
      // After an error, the cases that passed are still evidence.
      for (const { one, run } of this.taken)
        if (run !== undefined && concurrency.isPassing(run)) concurrency.reportPassing(one, run)
    }
  }

  private take(one: Case): TakenCase<Case, Run> {
    const taken = { one }
    this.taken.push(taken)
    return taken
  }

  private takeShareable(
    first: Case,
    concurrency: Concurrency<Case, Run>,
  ): TakenCase<Case, Run> | undefined {
    const exclusiveMax = EXCLUSIVE_PER_WORKER_MAX * concurrency.workers.count
    while (!this.hasFailure && this.exclusiveCount < exclusiveMax && !this.mustStop()) {
      const one = concurrency.workers.isDueToChange ? undefined : concurrency.takeAlong(first)
      if (one === undefined) break
      const taken = this.take(one)
      if (concurrency.mayShare(one)) return taken
      this.exclusiveCount += 1
    }
    return undefined
  }

  private async runConcurrently(
    opening: readonly [TakenCase<Case, Run>, TakenCase<Case, Run>],
    concurrency: Concurrency<Case, Run>,
  ): Promise<void> {
    const { workers } = concurrency
    const takeNext = () => this.takeShareable(opening[0].one, concurrency)
    function* generateCases(): Generator<TakenCase<Case, Run>> {
      yield* opening
      for (let next = takeNext(); next; next = takeNext()) yield next
    }
    const pool = { lanes: await workers.openLanes(), signal: this.pipeline.signal }
    const running = new Set<Case>()
    await workers.measure(() =>
      runInWorkerPool(generateCases(), pool, async (taken, sides) => {
        concurrency.onRunning([...running.add(taken.one)])
        taken.run = await concurrency.execute(taken.one, sides)
        running.delete(taken.one)
        const { run } = taken
        if (run === undefined) this.hasFailure = true
        else this.hasFailure ||= !concurrency.isPassing(run) && !concurrency.isIncomplete?.(run)
        this.reportLeadingCases(concurrency)
      }),
    )
    if (this.hasFailure) workers.backOff()
  }

  private reportLeadingCases(concurrency: Concurrency<Case, Run>): void {
    for (let next = this.taken[0]; next?.run !== undefined; next = this.taken[0]) {
      if (!concurrency.isPassing(next.run)) return
      this.taken.shift()
      concurrency.reportPassing(next.one, next.run)
    }
  }

  private async complete(
    { one, run }: TakenCase<Case, Run>,
    concurrency: Concurrency<Case, Run>,
  ): Promise<void> {
    if (run !== undefined)
      return concurrency.isPassing(run)
        ? concurrency.reportPassing(one, run)
        : this.pipeline.run(one, run)
    if (!this.mustStop()) await this.runAlone(one, concurrency)
  }

  private runAlone(one: Case, concurrency: Concurrency<Case, Run>): Promise<void> {
    const run = () => this.pipeline.run(one)
    const isTypical = concurrency.isTypical?.(one) ?? concurrency.mayShare(one)
    return isTypical ? concurrency.workers.measure(run) : run()
  }
}
