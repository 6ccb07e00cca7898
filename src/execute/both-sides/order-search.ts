import { type DataDifference, keepColumns, WHOLE } from '../../compare/choices/differences.js'
import type { OrderSite } from '../../compare/choices/order-sites.js'
import { BLIND_KEYS, listEveryChoice, type SortKey } from '../../compare/choices/sort-keys.js'
import { subtractRows } from '../../compare/state-mismatch.js'

export interface Site extends OrderSite {
  readonly stepIndex: number
  /** It is in a view or a prepared statement, so that each use may choose again. */
  readonly isStored: boolean
}

/** One run of the reference, in which each of these sites had a sort key. */
export interface Attempt {
  readonly keys: ReadonlyMap<Site, string>
  readonly differences: readonly DataDifference[]
}

export interface Experiments {
  /** Undefined if the reference rejects a key, or if no run is left. */
  readonly run: (keys: Attempt['keys']) => Promise<Attempt | undefined>
  /** The number of rows that a LIMIT chooses from. Undefined if that depends on an outer query. */
  readonly count: (site: Site, keys: Attempt['keys']) => Promise<number | undefined>
  /** Whether the subject's result has a value that no order at these sites of its query gives. */
  readonly isUnreachable: (
    sites: readonly Site[],
    keys: Attempt['keys'],
    seen: readonly DataDifference[],
  ) => Promise<boolean>
  readonly isUsedUp: () => boolean
}

/**
 * - `valid`: some order gives the subject's data.
 * - `wrong`: no order does.
 * - `open`: the order matters, but the subject's order was not found.
 * - `unasked`: the reference could not run with another order.
 */
export type Conclusion = 'valid' | 'wrong' | 'open' | 'unasked'

/** The most ways to fill a LIMIT that are all tried. Three of five rows have 60. */
const CHOICES_MAX = 60
/** If no blind order has an effect, only a rare row can have one. This many keys look for it. */
const RARE_ROW_KEYS = 8

/** Looks for an order of the rows at some sites that removes one difference. */
export class OrderSearch {
  /** The difference in each run that agrees with the subject's earlier data. */
  readonly seen: DataDifference[]
  private isFound = false
  private hasRun = false
  /** Some order changes the difference, even if that order contradicts earlier data. */
  private hasEffect = false
  /** The sites whose order changes it without contradicting earlier data. */
  private readonly deciding = new Set<Site>()

  /** `best` is the closest run so far. The differences in `open` need not stay as they are. */
  constructor(
    public best: Attempt,
    private readonly target: DataDifference,
    private readonly reference: Experiments,
    private readonly open: ReadonlyMap<string, unknown>,
  ) {
    this.seen = [target]
  }

  async conclude(sites: readonly Site[], keys: readonly SortKey[]): Promise<Conclusion> {
    const sortable = sites.filter(({ sortBy }) => sortBy)
    // Earlier results have often settled all sites but the last.
    const alone = sortable.toReversed().map((one) => [one])
    const groups = alone.length > 1 ? alone.toSpliced(1, 0, sortable) : alone
    let agreeing: SortKey | undefined
    for (const group of groups) {
      for (const key of BLIND_KEYS) await this.sort(group, key)
      for (const [at, key] of keys.entries()) {
        if (at >= RARE_ROW_KEYS && !this.isPromising()) break
        if (agreesIn(await this.sort(group, key.sql), key)) agreeing ??= key
      }
    }
    const [only] = sites.length === 1 && this.isPromising() ? sortable : []
    const isRuledOut =
      only && ((await this.tryEveryChoice(only)) || (await this.pins(only, agreeing)))
    if (this.isFound) return 'valid'
    if (!this.hasRun) return 'unasked'
    const hasFixedPart = [...this.target.parts.keys()].some((part) => !this.varies(part))
    if (isRuledOut || (hasFixedPart && !this.reference.isUsedUp())) return 'wrong'
    return (await this.hasUnreachableValue(sites)) ? 'wrong' : 'open'
  }

  /** Only the query's own choices may be open. */
  private async hasUnreachableValue(sites: readonly Site[]): Promise<boolean> {
    const own = sites.filter((one) => one.stepIndex === this.target.at && one.sortBy)
    const isSettled = (site: Site): boolean =>
      own.includes(site) ||
      (!!site.sortBy && !this.deciding.has(site) && !this.reference.isUsedUp())
    if (own.length === 0 || !sites.every(isSettled)) return false
    return this.reference.isUnreachable(own, this.best.keys, this.seen)
  }

  /** False if the order changes nothing, or only the columns that are right already. */
  private isPromising(): boolean {
    const wrong = [...this.target.parts.keys()].filter((part) => part !== WHOLE)
    if (wrong.length === 0 || !this.varies(WHOLE)) return this.hasEffect
    return wrong.some((part) => this.varies(part))
  }

  private varies(part: string): boolean {
    return this.seen.some(({ parts }) => parts.get(part) !== this.target.parts.get(part))
  }

  /** Returns the difference that remains, or undefined if the run says nothing about it. */
  private async sort(sites: readonly Site[], key: string): Promise<DataDifference | undefined> {
    if (this.isFound) return undefined
    const keys = new Map([...this.best.keys, ...sites.map((site) => [site, key] as const)])
    const attempt = await this.reference.run(keys)
    if (!attempt) return undefined
    this.hasRun = true
    const { id, at } = this.target
    const measure = ({ differences }: Attempt, one: string): number =>
      differences.find((other) => other.id === one)?.distance ?? 0
    const isStored = sites.some((site) => site.isStored)
    const contradicts = attempt.differences.some(
      (one) => one.at < at && !this.open.has(one.id) && one.distance > measure(this.best, one.id),
    )
    const left = attempt.differences.find((one) => one.id === id)
    this.hasEffect ||= left?.parts.get(WHOLE) !== this.target.parts.get(WHOLE)
    if (contradicts && !isStored) return left && { ...left, rows: undefined }
    const before = this.best.differences.find((one) => one.id === id)
    if (sites.length === 1 && left?.parts.get(WHOLE) !== before?.parts.get(WHOLE))
      this.deciding.add(sites[0] as Site)
    if (!isStored && measure(attempt, id) < measure(this.best, id)) this.best = attempt
    if (left) this.seen.push(left)
    else this.isFound = true
    return left
  }

  /** Returns whether every way to fill the site's LIMIT has run. */
  private async tryEveryChoice(site: Site): Promise<boolean> {
    if (this.isFound || !site.limit || site.isStored) return false
    const count = await this.reference.count(site, this.best.keys)
    const all = count && listEveryChoice(count, site.limit.taken, CHOICES_MAX)
    for (const key of all || []) if (!(await this.sort([site], key))) return false
    return Boolean(all)
  }

  /** Whether the subject's values in the key's columns leave only one outcome, however ties are broken. */
  private async pins(site: Site, key: SortKey | undefined): Promise<boolean> {
    const outcomes = new Set<string | undefined>()
    for (const tie of key ? BLIND_KEYS : [])
      outcomes.add((await this.sort([site], `${key?.sql}, ${tie}`))?.parts.get(WHOLE))
    return outcomes.size === 1 && !outcomes.has(undefined)
  }
}

/** Whether both sides have the same values in the key's columns. */
function agreesIn(difference: DataDifference | undefined, { columns }: SortKey): boolean {
  if (!difference?.rows || !columns) return false
  const { expected, actual } = difference.rows
  const isKey = (at: number): boolean => columns.includes(at)
  return (
    expected.rows.length === actual.rows.length &&
    subtractRows(keepColumns(expected, isKey), keepColumns(actual, isKey)).length === 0
  )
}
