import type { Profile } from '../../../model/profile.js'
import { OWN_PREFIX } from '../../own-names.js'
import { type Asked, dropLeftovers, leftoversQuery } from './leftovers.js'

/** Drops the scopes of one target, and checks at the end that they are gone. */
export class DroppedScopes {
  /** By its schema: why parts of a scope have stayed, and whether it needs a checkpoint. */
  private readonly all = new Map<string, { why: readonly string[]; isRisky: boolean }>()

  constructor(private readonly profile: Profile) {}

  /** What could not be dropped, with the reason. */
  get leftovers(): readonly string[] {
    return [...this.all.values()].flatMap(({ why }) => why)
  }

  /** Says whether all of it is gone. */
  async drop(node: Asked, schema: string, isRisky: boolean): Promise<boolean> {
    const { kept } = await dropLeftovers(node, schema, { profile: this.profile, isRisky })
    this.all.set(schema, { why: kept, isRisky })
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
      if (found.kind !== 'rows') return
      for (const [schema, { isRisky }] of this.all) {
        const isThere = found.rows.some(([, name]) => `${name}_`.startsWith(`${schema}_`))
        if (isThere && !(await this.drop(node, schema, isRisky))) return
      }
    }
    this.all.clear()
  }
}
