export type SideName = 'reference' | 'subject'

const SIDES: readonly SideName[] = ['reference', 'subject']

/**
 * Blocks until both sides arrive, calls `act`, then releases both. Does not wait for a side that
 * has left.
 */
export class Barrier<T> {
  private readonly here = new Map<SideName, T>()
  private readonly gone = new Set<SideName>()
  private waiting: ((passed: Promise<void>) => void)[] = []

  /** `act` is called each time both sides have arrived. If it throws, both sides get the error. */
  constructor(private readonly act: (all: ReadonlyMap<SideName, T>) => Promise<void>) {}

  arrive(side: SideName, what: T): Promise<void> {
    return new Promise((pass) => {
      this.here.set(side, what)
      this.waiting.push(pass)
      this.beginWhenComplete()
    })
  }

  leave(side: SideName): void {
    this.gone.add(side)
    this.beginWhenComplete()
  }

  private beginWhenComplete(): void {
    if (this.here.size === 0) return
    if (!SIDES.every((side) => this.here.has(side) || this.gone.has(side))) return
    const all = SIDES.flatMap((side) => [...this.here].filter(([name]) => name === side))
    const waiting = this.waiting.splice(0)
    this.here.clear()
    const passed = this.act(new Map(all))
    for (const pass of waiting) pass(passed)
  }
}
