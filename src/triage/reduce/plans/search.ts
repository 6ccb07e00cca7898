import type { Case } from '../../../core/case.js'
import { assert } from '../../../core/errors.js'
import type { LOCATION } from '../../../core/mismatch-location.js'
import type { Plan } from '../../../core/plan.js'
import { shortHash } from '../../../core/short-hash.js'
import type { Mismatch } from '../../../core/verdict.js'
import type { Grammar } from '../../../sql/peg/grammar.js'
import { normalizePlan } from './tidy.js'

export interface ReduceOptions {
  /** The maximum number of candidates to execute. Candidates with a result in `known` do not count. */
  readonly maxExecutions: number
  /** Called before every execution. Returns true after a deadline or an interrupt. */
  readonly shouldStop: () => boolean
  /**
   * Filters out candidates that cannot reproduce the finding, without running them. By default, all
   * are run.
   */
  readonly mayFail?: (smaller: Plan) => boolean
  /** The original case's mismatch. Set only if it reproduces every time. */
  readonly mismatch?: Pick<Mismatch, 'stepIndex' | 'summary' | 'facts' | typeof LOCATION>
  /** The number of the listed combination that has the mismatch. */
  readonly combination?: number
  /** How many candidates run in parallel, 1 by default. This affects the duration but not the result. */
  readonly workers?: number
  /** Results of an earlier, interrupted reduction of the same case, by candidate key. */
  readonly known?: ReadonlyMap<string, CandidateResult>
  readonly remember?: (key: string, answer: CandidateResult) => void
  /**
   * DuckDB's grammar, for reducing statements by their syntax tree. Without it, only single tokens
   * are removed.
   */
  readonly grammar?: Grammar
  /** Called after each candidate is accepted or rejected. */
  readonly onProgress?: (search: Search) => void
  /** The finding does not reproduce every time, so candidates are rerun in every round. */
  readonly isFlaky?: boolean
  /** Remove only whole steps, and leave the statements unchanged. */
  readonly onlySteps?: boolean
  /** Called after each phase that made the case smaller. If it returns false, the phase is undone. */
  readonly isSound?: (smaller: Case) => Promise<boolean>
}

interface Candidate {
  readonly position: number
  readonly key: string
  readonly case: Case
  /** The candidate is not run, because the budget is spent. */
  readonly isOverBudget?: boolean
}

/**
 * Runs candidates in parallel but judges them in order, so the result does not depend on the number
 * of workers.
 */
export class Search {
  /**
   * The number of candidates whose result was needed and not already known. A single worker would
   * run exactly these.
   */
  executions = 0
  recalled = 0
  /** Set if a candidate was skipped because the budget was spent. The result may then not be minimal. */
  isStopped = false
  /** The number of executed candidates, including speculative ones whose result was not needed. */
  runs = 0
  private readonly known: ReadonlyMap<string, CandidateResult>
  private readonly results: Map<string, CandidateResult | { readonly error: unknown }>
  /** The keys of the current case and all earlier ones, so that none is accepted twice. */
  private readonly passed = new Set<string>()
  private readonly charged = new Set<string>()
  /** The prefix of all candidate keys in this round. */
  private round = ''

  constructor(
    private current: Case,
    private readonly stillFails: StillFails,
    private readonly options: ReduceOptions,
  ) {
    this.passed.add(hashCandidatePlan(current.plan))
    this.known = new Map(options.known)
    this.results = new Map(this.known)
  }

  get case(): Case {
    return this.current
  }

  get plan(): Plan {
    return this.current.plan
  }

  /**
   * Makes the first candidate that still fails the current case, and returns its position. Later
   * candidates may be run speculatively. One that could not be built is skipped.
   */
  async first(candidates: Iterable<Plan | undefined>): Promise<number | undefined> {
    const { workers = 1 } = this.options
    const batch: Candidate[] = []
    const drawn = this.draw(candidates, batch)
    for (;;) {
      const next = drawn.next()
      if (!next.done) batch.push(next.value)
      const open = batch.filter((one) => !one.isOverBudget && !this.results.has(one.key))
      const isLast = next.done || this.answerOf(next.value.key)?.fails === true
      if (!isLast && open.length < workers) continue
      await Promise.all(open.map((one, worker) => this.run(one, worker)))
      for (const one of batch.splice(0)) if (this.judge(one)) return one.position
      if (next.done) return undefined
    }
  }

  async attempt(...candidates: readonly (Plan | undefined)[]): Promise<boolean> {
    return (await this.first(candidates)) !== undefined
  }

  /** Like `first`, for plans that differ from the current one only in their steps. */
  firstSteps(lists: Iterable<Plan['steps']>): Promise<number | undefined> {
    const { plan } = this
    return this.first(Iterator.from(lists).map((steps) => ({ ...plan, steps })))
  }

  /** Continues from the first candidate that still fails, until none does. */
  async repeat(listCandidates: (plan: Plan) => Iterable<Plan | undefined>): Promise<void> {
    while ((await this.first(listCandidates(this.plan))) !== undefined);
  }

  answerTo(plan: Plan): CandidateResult | undefined {
    const tidied = normalizePlan(plan)
    return tidied && this.answerOf(this.round + hashCandidatePlan(tidied))
  }

  /**
   * Starts a round in which rejected candidates run again, since a flaky finding may not have
   * reproduced the first time.
   */
  beginRound(name: string): void {
    this.round = `${name} `
  }

  returnTo(earlier: Case): void {
    this.current = earlier
  }

  private answerOf(key: string): CandidateResult | undefined {
    const result = this.results.get(key)
    return result && 'fails' in result ? result : undefined
  }

  private async run({ key, case: candidate }: Candidate, worker: number): Promise<void> {
    this.runs += 1
    try {
      const answer = await this.stillFails(candidate, worker)
      this.results.set(key, answer)
      this.options.remember?.(key, answer)
    } catch (error) {
      this.results.set(key, { error })
    }
  }

  private *draw(
    candidates: Iterable<Plan | undefined>,
    waiting: readonly Candidate[],
  ): Generator<Candidate> {
    let position = -1
    const drawn = new Set<string>()
    for (const candidate of candidates) {
      position += 1
      const plan = candidate && normalizePlan(candidate)
      if (!plan || plan.steps.length === 0 || this.options.mayFail?.(plan) === false) continue
      const key = hashCandidatePlan(plan)
      if (this.passed.has(key) || drawn.has(key)) continue
      drawn.add(key)
      const asked = { position, key: this.round + key, case: { ...this.current, plan } }
      if (this.answerOf(asked.key)?.fails === false && this.charged.has(asked.key)) continue
      if (this.costs(asked.key) && this.isSpent(waiting)) {
        // This stops the search only if it is reached. If an earlier candidate is accepted, this
        // one is not needed.
        yield { ...asked, isOverBudget: true }
        return
      }
      yield asked
    }
  }

  private isSpent(waiting: readonly Candidate[]): boolean {
    const promised = waiting.filter(({ key }) => this.costs(key)).length
    return this.executions + promised >= this.options.maxExecutions || this.options.shouldStop()
  }

  private costs(key: string): boolean {
    return !this.charged.has(key) && !this.known.has(key)
  }

  private judge(asked: Candidate): boolean {
    if (asked.isOverBudget) {
      this.isStopped = true
      return false
    }
    const { key } = asked
    if (this.costs(key)) this.executions += 1
    else if (!this.charged.has(key)) this.recalled += 1
    this.charged.add(key)
    const result = this.results.get(key)
    assert(result, 'a candidate was judged before it was run')
    if ('error' in result) throw result.error
    if (result.fails) {
      this.current = asked.case
      this.passed.add(hashCandidatePlan(asked.case.plan))
    }
    this.options.onProgress?.(this)
    return result.fails
  }
}

export interface CandidateResult {
  readonly fails: boolean
  /** What happened instead, such as `both sides agree`. Set only if the candidate does not fail. */
  readonly instead?: string
}

/**
 * `worker` is the zero-based index of the worker that runs the candidate. Each worker runs one
 * candidate at a time.
 */
export type StillFails = (candidate: Case, worker: number) => Promise<CandidateResult>

/**
 * Hashes what a plan executes, consistently across processes. Plans with the same key are the same
 * candidate.
 */
export function hashCandidatePlan({ sessions, steps }: Plan): string {
  return shortHash(JSON.stringify([sessions, steps]), 32)
}
