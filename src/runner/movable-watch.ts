import type { TrialSettings, WorkerWatch } from '../execute/both-sides/trial-settings.js'

/** Watches a worker's case. Once the case has been set aside, it continues alone, and is watched like any such case. */
export class MovableWatch implements WorkerWatch {
  private isAlone = false

  constructor(
    private readonly ofWorker: WorkerWatch,
    private readonly alone: Pick<TrialSettings, 'onStep' | 'onLost'>,
  ) {}

  readonly onStep: WorkerWatch['onStep'] = (progress) =>
    (this.isAlone ? this.alone : this.ofWorker).onStep?.(progress)

  readonly onLost: WorkerWatch['onLost'] = (lost) =>
    (this.isAlone ? this.alone : this.ofWorker).onLost?.(lost)

  readonly end: WorkerWatch['end'] = (hasPassed) => !this.isAlone && this.ofWorker.end(hasPassed)

  leaveWorkers(): void {
    this.end(true)
    this.isAlone = true
  }
}
