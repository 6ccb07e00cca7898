/** For lists whose length the input decides. Spreading about 100,000 arguments overflows the stack. */

export function appendAll<T>(list: T[], items: Iterable<T>): void {
  for (const item of items) list.push(item)
}

export function findMax(numbers: readonly number[], least = -Infinity): number {
  return numbers.reduce((max, one) => Math.max(max, one), least)
}

export function findMin(numbers: readonly number[]): number {
  return numbers.reduce((min, one) => Math.min(min, one), Infinity)
}
