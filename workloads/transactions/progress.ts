/** After this many transactions, one list is retired and a new one is started, so that no list gets long. */
const TRANSACTIONS_PER_LIST = 20

/** The counters that all clients of an execution share. */
export class Progress {
  transactions = 0
  private lastValue = 0

  newValue(): number {
    this.lastValue += 1
    return this.lastValue
  }

  /**
   * Returns the key of the active list with this number. Keys wrap around, so retired lists are
   * eventually reused.
   */
  list(number: number, lists: number): number {
    return (Math.floor(this.transactions / TRANSACTIONS_PER_LIST) + number) % lists
  }
}

export const newProgress = (): Progress => new Progress()

/** Returns the number of lists that this many transactions need. */
export function countListsNeeded(transactions: number, activeLists: number): number {
  return Math.floor(transactions / TRANSACTIONS_PER_LIST) + activeLists
}
