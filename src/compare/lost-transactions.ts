import type { Row } from '../core/outcome.js'
import type { StatementOf, Transaction } from './transactions.js'

/** One value that a transaction wrote. Every value is unique within a case. */
export interface WrittenValue {
  /** The table and the key, such as `accounts 3`. */
  readonly key: string
  readonly value: string
}

export function listWrites({ steps }: Transaction): readonly WrittenValue[] {
  return steps.flatMap(({ does }) =>
    'value' in does ? [{ key: `${does.table} ${does.key}`, value: String(does.value) }] : [],
  )
}

/**
 * Returns the acknowledged transactions with a write that did not survive, or undefined if a key was not read at the end. A write
 * survives if a final read contains it, or contains a value that was derived from it.
 */
export function findLostTransactions(
  transactions: readonly Transaction[],
): readonly Transaction[] | undefined {
  const committed = transactions.filter(({ end }) => end === 'committed')
  const writers = committed.filter((one) => listWrites(one).length > 0)
  const lastAt = writers.reduce((latest, { endedAt }) => Math.max(latest, endedAt), -1)
  const finalReads = committed.filter(({ beganAt }) => beganAt > lastAt)
  const replaced = mapReplacedValues(transactions)
  const [keysRead, surviving] = [new Set<string>(), new Set<string>()]
  for (const { key, value: text } of finalReads.flatMap(({ steps }) => steps.flatMap(listReads))) {
    keysRead.add(key)
    for (const element of text.split(',')) {
      let value: string | undefined = element
      for (; value !== undefined && !surviving.has(value); value = replaced.get(value))
        surviving.add(value)
    }
  }
  if (writers.flatMap(listWrites).some(({ key }) => !keysRead.has(key))) return undefined
  return writers.filter((one) => listWrites(one).some(({ value }) => !surviving.has(value)))
}

/** Maps each value that overwrote a row to the value that its transaction had seen there. */
function mapReplacedValues(
  transactions: readonly Transaction[],
): ReadonlyMap<string, string | undefined> {
  const replaced = new Map<string, string | undefined>()
  for (const { steps } of transactions) {
    const seen = new Map<string, string>()
    for (const step of steps) {
      for (const { key, value } of listReads(step)) seen.set(key, value)
      if (step.does.kind !== 'write') continue
      const [key, value] = [`${step.does.table} ${step.does.key}`, String(step.does.value)]
      replaced.set(value, seen.get(key))
      seen.set(key, value)
    }
  }
  return replaced
}

function listReads({ does, said }: StatementOf): readonly WrittenValue[] {
  const last = said?.outcomes.at(-1)
  if (does.kind !== 'read' || last?.kind !== 'rows') return []
  return last.rows.map(([key, value]: Row) => ({ key: `${does.table} ${key}`, value: value ?? '' }))
}
