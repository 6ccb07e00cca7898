import { type Tables, Unmodelled } from './mirror.js'

/** The model's tables at each snapshot. Only the snapshot ids come from the lake. */
export class Snapshots {
  /** The newest committed state. */
  head: Tables = new Map()
  newestId = 0
  private liveIds: ReadonlySet<number> = new Set([0])
  private readonly states = new Map<number, Tables>([[0, this.head]])

  /** Records the ids that the lake lists after a step. If the step made several snapshots, only the last has a known state. */
  observe(ids: readonly number[]): void {
    const isUnchanged = this.states.get(this.newestId) === this.head
    const added = ids.filter((id) => id > this.newestId).sort((a, b) => a - b)
    for (const id of isUnchanged ? added : added.slice(-1)) this.states.set(id, this.head)
    this.newestId = added.at(-1) ?? this.newestId
    this.liveIds = new Set(ids)
  }

  listUpTo(newestId: number): readonly number[] {
    return [...this.liveIds].filter((id) => id <= newestId)
  }

  read(id: number): Tables {
    const tables = this.liveIds.has(id) ? this.states.get(id) : undefined
    if (!tables) throw new Unmodelled('the snapshot has expired, or its contents are not known')
    return tables
  }
}
