/** Adds up the time of all reruns, which counts against the triage budget. Overlapping work counts once. */
export class TriageClock {
  private finishedMs = 0
  private startedMs = 0
  private running = 0

  constructor(private readonly nowMs: () => number) {}

  get spentMs(): number {
    return this.finishedMs + (this.running > 0 ? this.nowMs() - this.startedMs : 0)
  }

  async charge<T>(work: () => Promise<T>): Promise<T> {
    if (this.running === 0) this.startedMs = this.nowMs()
    this.running += 1
    try {
      return await work()
    } finally {
      this.running -= 1
      if (this.running === 0) this.finishedMs += this.nowMs() - this.startedMs
    }
  }
}
