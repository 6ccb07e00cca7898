import type { Profile } from '../../../model/profile.js'
import { OWN_PREFIX } from '../../own-names.js'
import { reasonOf } from '../pg-node.js'
import { type Asked, dropLeftovers, leftoversQuery } from './leftovers.js'

/** Drops the scopes of one target, and checks at the end that they are gone. */
export class DroppedScopes {
  /** By its schema: whether it may contain altered tables. */
  private readonly all = new Map<string, boolean>()
  /** By the name that was looked for: why something has stayed, or may have. */
  private readonly failures = new Map<string, readonly string[]>()

  constructor(private readonly profile: Profile) {}

  /** What could not be dropped or checked, with the reason. */
  get leftovers(): readonly string[] {
    return [...this.failures.values()].flat()
  }

  /** Says whether all of it is gone. */
  async drop(node: Asked, schema: string, hasAltered: boolean): Promise<boolean> {
    const isRisky = hasAltered || this.all.get(schema) === true
    const { kept } = await dropLeftovers(node, schema, { profile: this.profile, isRisky })
    this.all.set(schema, isRisky)
    if (kept.length > 0) this.failures.set(schema, kept)
    else this.failures.delete(schema)
    return kept.length === 0
  }

  /**
   * Drops again what is still there. What stood in the way, such as an aborted transaction, may be gone by now. And a server with a
   * pool of connections may have run a DROP in the open transaction of another client, and rolled it back later. One failure ends
   * this, because each may take long.
   */
  async finish(homes: () => Promise<readonly Asked[]>): Promise<void> {
    if (this.all.size === 0) return
    for (const node of await homes()) {
      const found = await node.query(leftoversQuery(this.profile, OWN_PREFIX))
      if (found.kind !== 'rows')
        return void this.failures.set(OWN_PREFIX, [`${OWN_PREFIX}: ${reasonOf(found)}`])
      for (const [schema, isRisky] of this.all) {
        const isThere = found.rows.some(([, name]) => `${name}_`.startsWith(`${schema}_`))
        if (isThere && !(await this.drop(node, schema, isRisky))) return
      }
    }
    this.all.clear()
    this.failures.clear()
  }
}
