import type { Row, Transaction, TransactionStep } from '../../src/building-blocks.js'

export const NONE = -1

/** Anomalies that the values prove regardless of transaction order, most severe first. */
const VALUE_ANOMALIES = [
  'rolled-back',
  'lost-update',
  'vanished',
  'never-written',
  'unfinished',
  'changed-meanwhile',
  'wrong-sum',
] as const

export interface ValueAnomaly {
  readonly what: (typeof VALUE_ANOMALIES)[number]
  /** The indices of the transactions involved. */
  readonly by: readonly number[]
  /** The name of the key, such as `accounts 3`, or of the table. */
  readonly name: string
}

type Write = Extract<TransactionStep, { readonly value: number }>
type Read = Extract<TransactionStep, { readonly kind: 'read' }>

interface LongestText {
  readonly text: string
  readonly by: number
}

/**
 * All values of all keys, and their version order. A list reveals its order directly. Any other
 * value follows the one that its transaction read before writing it. Written values have odd ids,
 * and each key's initial 0 has an even id.
 */
export class Contents {
  /**
   * Indexed by value id: the writing transaction, the key, the next value, and whether the value
   * was read.
   */
  readonly writers: number[] = []
  readonly keys: number[] = []
  readonly next: number[] = []
  readonly isSeen: boolean[] = []
  /** Indexed by key id. */
  readonly names: string[] = []
  /** Parallel arrays: transaction `readers[i]` read the value `read[i]`, which it did not write itself. */
  readonly readers: number[] = []
  readonly read: number[] = []
  /** Maps the last observed element of a list to the acknowledged appends that no transaction saw. */
  readonly unseen = new Map<number, number[]>()
  /** The transactions with a value anomaly. Their dependencies would only show it again as a cycle. */
  readonly anomalous = new Set<number>()
  private readonly isUnfinished: boolean[] = []
  private readonly keyNumbers = new Map<string, number[]>()
  /** Indexed by key id: the longest observed text of a list, and its last element. */
  private readonly longest: LongestText[] = []
  private readonly ends: number[] = []
  private readonly isList: boolean[] = []
  /** Indexed by key id: the last transaction that used the key, and the value that it saw. */
  private readonly viewers: number[] = []
  private readonly views: number[] = []
  private readonly found = new Map<ValueAnomaly['what'], ValueAnomaly>()

  constructor(private readonly transactions: readonly Transaction[]) {
    this.eachStep((step, by) => {
      if (step.kind === 'append' || step.kind === 'write') this.write(step, by)
    })
    const seen: number[] = []
    this.eachStep((step, by, rows) => {
      if (step.kind !== 'read') return
      for (const row of rows) seen.push(this.see(step.table, row, by))
      this.addUp(step, rows, by)
    })
    for (const [key, longest] of this.longest.entries()) if (longest) this.followList(key, longest)
    this.viewers.length = 0
    let at = 0
    this.eachStep((step, by, rows) => {
      for (const _ of rows) {
        this.use(seen[at] ?? NONE, by)
        at += 1
      }
      const isWrite = step.kind === 'append' || step.kind === 'write'
      if (isWrite && this.transactions[by]?.end === 'committed')
        this.replace(2 * step.value + 1, by)
    })
  }

  /** One example of each anomaly, most severe first. A lost update explains a wrong sum. */
  get anomalies(): readonly ValueAnomaly[] {
    const all = VALUE_ANOMALIES.flatMap((what) => this.found.get(what) ?? [])
    return this.found.has('lost-update') ? all.filter(({ what }) => what !== 'wrong-sum') : all
  }

  /**
   * Visits every step. Only committed transactions' reads come with rows, because the others need
   * not be correct.
   */
  private eachStep(visit: (step: TransactionStep, by: number, rows: readonly Row[]) => void): void {
    for (let by = 0; by < this.transactions.length; by += 1) {
      const { steps, end } = this.transactions[by] as Transaction
      for (const { does, said } of steps) {
        const last = end === 'committed' && does.kind === 'read' ? said?.outcomes.at(-1) : undefined
        visit(does, by, last?.kind === 'rows' ? last.rows : [])
      }
    }
  }

  private keyOf(table: string, key: number): number {
    const own = this.keyNumbers.get(table) ?? []
    const known = own[key]
    if (known !== undefined) return known
    if (own.length === 0) this.keyNumbers.set(table, own)
    const number = this.names.push(`${table} ${key}`) - 1
    own[key] = number
    this.keys[2 * number] = number
    return number
  }

  private write({ kind, table, key: name, value }: Write, by: number): void {
    const key = this.keyOf(table, name)
    const number = 2 * value + 1
    this.isList[key] = kind === 'append'
    this.writers[number] = by
    this.keys[number] = key
    if (this.viewers[key] === by) this.isUnfinished[this.views[key] ?? NONE] = true
    this.viewers[key] = by
    this.views[key] = number
  }

  private find(key: number, text: string): number {
    const number = text === '0' ? 2 * key : 2 * Number(text) + 1
    return this.keys[number] === key ? number : NONE
  }

  private see(table: string, [name, text]: Row, by: number): number {
    const key = this.keyOf(table, Number(name))
    const value = text ?? ''
    if (this.isList[key]) this.seeList(key, value, by)
    const number = this.find(key, value.slice(value.lastIndexOf(',') + 1))
    if (number === NONE) this.report('never-written', key, by)
    else this.isSeen[number] = true
    return number
  }

  private addUp({ table, total }: Read, rows: readonly Row[], by: number): void {
    if (total === undefined || rows.length === 0) return
    const sum = rows.reduce((all, row) => all + Number(row.at(-1)), 0)
    if (sum !== total) this.report('wrong-sum', table, by)
  }

  /** Of any two reads of a list, one must be a prefix of the other. */
  private seeList(key: number, text: string, by: number): void {
    const known = this.longest[key]
    if (!known || text.length > known.text.length) this.longest[key] = { text, by }
    if (!known) return
    const [short, long] = text.length > known.text.length ? [known.text, text] : [text, known.text]
    if (long.startsWith(short) && (long.length === short.length || long[short.length] === ','))
      return
    const others = long.split(',')
    const missing = short.split(',').find((element, at) => element !== others[at]) ?? ''
    const value = this.find(key, missing)
    if (this.isKept(value, by)) this.report('vanished', key, by, value)
  }

  private followList(key: number, { text, by }: LongestText): void {
    let last = NONE
    for (const element of text.split(',')) {
      const value = this.find(key, element)
      // Each value was written once, so it must not appear twice.
      if (value === NONE || value === last || this.next[value] !== undefined)
        this.report('never-written', key, by, value)
      else {
        this.isKept(value, by)
        this.isSeen[value] = true
        if (last !== NONE) this.next[last] = value
        last = value
      }
    }
    if (last !== NONE) this.ends[key] = last
  }

  private use(value: number, by: number): void {
    const key = this.keys[value]
    if (key === undefined) return
    if (this.viewers[key] !== by) {
      if (this.isKept(value, by) && this.isUnfinished[value])
        this.report('unfinished', key, by, value)
      this.readers.push(by)
      this.read.push(value)
    } else if (this.views[key] !== value) this.report('changed-meanwhile', key, by, value)
    this.viewers[key] = by
    this.views[key] = value
  }

  private replace(value: number, by: number): void {
    const key = this.keys[value] ?? NONE
    const before = this.viewers[key] === by ? this.views[key] : undefined
    this.viewers[key] = by
    this.views[key] = value
    if (this.isList[key]) {
      const end = this.ends[key] ?? 2 * key
      if (!this.isSeen[value]) this.unseen.getOrInsert(end, []).push(value)
    } else if (before !== undefined) {
      const other = this.next[before]
      if (other === undefined) this.next[before] = value
      else this.report('lost-update', key, by, other)
    }
  }

  /** Checks that an observed value was not rolled back, and reports it otherwise. */
  private isKept(value: number, by: number): boolean {
    const writer = this.writers[value]
    if (writer === undefined || this.transactions[writer]?.end !== 'failed') return true
    this.anomalous.add(writer)
    this.report('rolled-back', this.keys[value] ?? NONE, by, value)
    return false
  }

  /** Keeps one example of each anomaly, with the transactions that wrote and read the value. */
  private report(what: ValueAnomaly['what'], key: number | string, by: number, value = NONE): void {
    this.anomalous.add(by)
    if (this.found.has(what)) return
    const writer = this.writers[value]
    const all = writer === undefined || writer === by ? [by] : [writer, by]
    this.found.set(what, {
      what,
      by: all,
      name: typeof key === 'string' ? key : (this.names[key] ?? ''),
    })
  }
}
