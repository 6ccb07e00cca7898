import type { CutShort } from '../../execute/both-sides/cut-short.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { Workers } from './workers.js'

/**
 * What a command gives the run loop: a source of cases and a verdict policy. `Run` is the result of
 * executing a case on a worker.
 */
export interface Pipeline<Case, Run = never> {
  /** The loop takes a case only when it is ready to run it. */
  readonly source: Iterable<Case> | AsyncIterable<Case>
  /** Once aborted, no further case starts. */
  readonly signal?: AbortSignal
  /** Called once before the first case. */
  start?(): Promise<void>
  /**
   * Executes a case, judges it, and logs the verdict, while no other case runs. `executed` is set
   * if a worker has already executed the case and it did not pass.
   */
  run(one: Case, executed?: Run): Promise<void>
  /** If absent, cases run one at a time. */
  readonly concurrency?: Concurrency<Case, Run>
  /** If absent, the policy triages its mismatches in `run` or in `finish`. */
  readonly triage?: TriageQueue
  /** Returns the reason if no further case may start, such as a limit on time or findings. */
  findLimit?(): string | undefined
  /** Wraps each turn: one case, plus the cases that run concurrently with it. */
  aroundTurn?(first: Case, turn: () => Promise<void>): Promise<void>
  /** Called once at the end, also after an error. `cut` is set if a case was cut short. */
  finish?(cut: CutShort | undefined): Promise<void>
}

/** Mismatches that wait for triage, which takes turns with testing. */
interface TriageQueue {
  /** Whether triage goes before the next case. Called before every turn. */
  isDue(): boolean
  /** Triages one mismatch. Returns false if none is waiting. */
  next(isLastTask: boolean): Promise<boolean>
  /** Whether triage continues although this limit was reached, because the verdict depends on it. */
  mayOverrun(limit: string): boolean
}

export interface Concurrency<Case, Run> {
  readonly workers: Workers
  /** Whether a case may run while other cases do. */
  mayShare(one: Case): boolean
  /** Whether the load of a case that runs alone shows if more workers would help. Default: `mayShare`. */
  isTypical?(one: Case): boolean
  /** Takes another case from the source for the turn that `first` began. Undefined ends the turn. */
  takeAlong(first: Case): Case | undefined
  /** Executes a case on a worker's own sides. If it returns undefined, the case runs again alone. */
  execute(one: Case, sides: Sides): Promise<Run | undefined>
  isPassing(run: Run): boolean
  /** Whether a run that did not pass has no failure, and only needs more executions. It does not end the turn. */
  isIncomplete?(run: Run): boolean
  /** Logs a passing case. Other cases may still be running, so this must not use the targets. */
  reportPassing(one: Case, run: Run): void
  onRunning(running: readonly Case[]): void
}

/** Why the loop ended. A case that is cut short throws TargetLost or Interrupted instead. */
export type LoopEnd =
  { readonly kind: 'budget'; readonly reason: string } | { readonly kind: 'interrupted' }

/** Why a run ended. */
export type RunEnd =
  LoopEnd | { readonly kind: 'lost'; readonly target: string; readonly reason: string }
