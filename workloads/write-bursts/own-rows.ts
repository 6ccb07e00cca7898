import {
  type Dice,
  type ExpectedWrite,
  endOfWrite,
  type Outcome,
  type Reply,
} from '../../src/building-blocks.js'

/** The size of each session's key range. */
export const KEYS_PER_SESSION = 1_000_000

/**
 * Tracks the rows that one session has written. A row with a pending write is set aside until the
 * response arrives, so that no later write depends on it.
 */
export class OwnRows {
  private readonly values = new Map<string, number>()
  private nextKey: number
  /** The keys of writes with an unknown outcome. */
  private readonly unsure: string[] = []

  constructor(sessionNumber: number) {
    this.nextKey = sessionNumber * KEYS_PER_SESSION
  }

  get count(): number {
    return this.values.size
  }

  newKey(): string {
    const key = this.nextKey
    this.nextKey += 1
    return String(key)
  }

  take(dice: Dice, most: number): readonly (readonly [key: string, value: number])[] {
    const keys = [...this.values.keys()]
    const first = dice.below(keys.length)
    return keys.slice(first, first + 1 + dice.below(most)).map((key) => {
      const value = this.values.get(key) ?? 0
      this.values.delete(key)
      return [key, value]
    })
  }

  someKey(dice: Dice): string | undefined {
    return this.count === 0 ? undefined : dice.pick([...this.values.keys()])
  }

  answered(write: ExpectedWrite, outcome: Outcome | undefined, reply: Reply): void {
    if (write.kind !== 'changes') return
    const end = endOfWrite(outcome, reply)
    if (end === 'unknown') this.unsure.push(...write.rows.map(({ key }) => key))
    if (end === 'unknown') return
    for (const { key, before, after } of write.rows) {
      const value = end === 'done' ? after : before
      if (value !== null) this.values.set(key, Number(value))
    }
  }

  /** The expected row count and sum of values, and the keys to exclude because their state is unknown. */
  get sums(): {
    readonly row: readonly [count: string, sum: string | null]
    readonly except: readonly string[]
  } {
    const sum = [...this.values.values()].reduce((all, value) => all + value, 0)
    const row = [String(this.count), this.count === 0 ? null : String(sum)] as const
    return { row, except: this.unsure }
  }
}
