import { type Execution, isReadOnlyExchange } from './exchange.js'
import type { Footprint, Footprints } from './footprints.js'
import { normalizeKey } from './keyed-statement.js'
import { type Activity, type Operation, OVERLAPS_MAX } from './overlaps.js'

export const RACED = 'an overlapping transaction wrote rows that the statement uses'

/** A footprint with the key of one execution. */
interface Access extends Footprint {
  readonly key: string | undefined
  readonly execution: Execution
}

/** Decides what overlapping transactions can explain about one request. */
export class Races {
  private readonly own: readonly Access[]
  private readonly concurrent: readonly Activity[]
  private readonly reordered: readonly Activity[]

  /** `snapshots`: the earlier requests at which the transaction may have taken its snapshot. */
  constructor(
    private readonly footprints: Footprints,
    operation: Operation,
    snapshots: readonly Operation[] = [],
  ) {
    this.own = this.resolve(operation.activity.executions)
    this.concurrent = [operation, ...snapshots].flatMap((one) => one.concurrent)
    this.reordered = [operation, ...snapshots].flatMap((one) => one.reordered)
  }

  /** Whether any other session wrote, locked or ended a transaction meanwhile. This can explain a conflict error. */
  get isContended(): boolean {
    return [...this.concurrent, ...this.reordered].some(
      ({ executions }) => !isReadOnlyExchange({ texts: executions.map(({ sql }) => sql) }),
    )
  }

  /** Whether two correct servers could return different results. */
  explainsResult(): boolean {
    return this.own.some((access) => this.hasRace(access, () => false))
  }

  /** The tables in which two correct servers could store different rows despite equal results; undefined for all. */
  findOrderDependentTables(): readonly string[] | undefined {
    const raced = this.own.filter(
      (access) =>
        access.writes?.length !== 0 && !access.isBlind && this.hasRace(access, doWritesConverge),
    )
    return raced.some(({ writes }) => !writes)
      ? undefined
      : raced.flatMap(({ writes }) => writes ?? [])
  }

  private hasRace(access: Access, isHarmless: typeof doWritesConverge): boolean {
    if (access.seesUncommitted && this.isContended) return true
    const racesWith = (others: readonly Activity[], isReordered: boolean) =>
      others.length >= OVERLAPS_MAX ||
      others.some(({ commits }) =>
        this.resolve(commits).some(
          (write) => canWriteAffectRead(write, access) && !isHarmless(access, write, isReordered),
        ),
      )
    return racesWith(this.concurrent, false) || racesWith(this.reordered, true)
  }

  private resolve(executions: readonly Execution[]): readonly Access[] {
    return executions.flatMap((execution) =>
      this.footprints.of(execution.sql).map((footprint) => {
        const value = footprint.keyed?.value ?? ''
        const text = value.startsWith('$') ? execution.values[Number(value.slice(1)) - 1] : value
        return { ...footprint, execution, key: normalizeKey(text ?? '') }
      }),
    )
  }
}

function canWriteAffectRead(write: Access, read: Access): boolean {
  if (!write.writes) return true
  if (!write.writes.some((table) => read.reads?.has(table) ?? true)) return false
  const areKeysKnown = haveSameKeyColumn(write, read) && write.key && read.key
  return !areKeysKnown || write.key === read.key
}

function haveSameKeyColumn({ keyed: one }: Access, { keyed: other }: Access): boolean {
  return one !== undefined && one.table === other?.table && one.column === other.column
}

/** Whether two writes leave the same rows on both servers, provided that their row counts agree. */
function doWritesConverge(own: Access, other: Access, isReordered: boolean): boolean {
  if (own.keyed && (other.isBlind || other.keyed?.verb === 'DELETE')) return true
  if (!haveSameKeyColumn(own, other)) return false
  if (own.keyed?.isIncrement && other.keyed?.isIncrement) return true
  // Row locks that outlast the response order the writes like their responses, which is the order of the replay.
  return !isReordered && own.execution.keepsLocks === true && other.execution.keepsLocks === true
}
