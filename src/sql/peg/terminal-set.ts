/** The terminals of a grammar. Each literal and each class of tokens has a number. */
export interface Terminals {
  readonly size: number
  readonly numberOf: ReadonlyMap<string, number>
}

/** A set of terminals, with one bit for each. */
export type TerminalSet = Int32Array

export function createTerminalSet({ size }: Terminals): TerminalSet {
  return new Int32Array((size >> 5) + 1)
}

export function setOf(terminals: Terminals, texts: readonly string[]): TerminalSet {
  const set = createTerminalSet(terminals)
  for (const text of texts) {
    const number = terminals.numberOf.get(text)
    if (number !== undefined) set[number >> 5] = (set[number >> 5] ?? 0) | (1 << (number & 31))
  }
  return set
}

export function isIn(set: TerminalSet, terminal: number): boolean {
  return (((set[terminal >> 5] ?? 0) >>> (terminal & 31)) & 1) === 1
}

export function addAll(to: TerminalSet, from: TerminalSet): void {
  for (let index = 0; index < from.length; index += 1) {
    to[index] = (to[index] ?? 0) | (from[index] ?? 0)
  }
}
