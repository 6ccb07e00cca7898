/**
 * What a case does that concerns the databases of other cases on the same DuckDB.
 *
 * - `scan`: it reads the catalog, or gets a catalog error, for which DuckDB searches for similar
 *   names. Both open a snapshot of every attached database, until the transaction ends.
 * - `restructure`: it indexes, alters, checkpoints or reopens its own database. With someone else's
 *   snapshot open, that can fail, or even invalidate the database.
 */
export type CatalogAccess = 'scan' | 'restructure' | 'both'

/** Lets any number of cases scan, or any number restructure. Waiting cases go in order. */
export class CatalogLock {
  private access: CatalogAccess | undefined
  private holderCount = 0
  private readonly waiting: { readonly access: CatalogAccess; readonly enter: () => void }[] = []

  /** A case must release the lock before it acquires it again. */
  acquire(access: CatalogAccess): Promise<void> {
    return new Promise((enter) => {
      this.waiting.push({ access, enter })
      this.admit()
    })
  }

  release(): void {
    this.holderCount -= 1
    this.admit()
  }

  private admit(): void {
    for (let next = this.waiting[0]; next; next = this.waiting[0]) {
      if (this.holderCount > 0 && (next.access !== this.access || next.access === 'both')) return
      this.waiting.shift()
      this.access = next.access
      this.holderCount += 1
      next.enter()
    }
  }
}
