import { listIdentifiers } from '../../../sql/identifiers.js'
import { listWrittenTables } from './written-tables.js'

/**
 * Records why a table may legitimately differ between production and the candidate. A difference in
 * such a table proves nothing by itself.
 */
export class Doubts {
  private readonly byTable = new Map<string, string>()
  private aboutAll: string | undefined

  /** Records a reason for the tables that these statements write, or for all tables if `texts` is omitted. */
  add(because: string, texts?: readonly string[]): void {
    for (const names of texts?.map(listWrittenTables) ?? [undefined]) this.addTables(names, because)
  }

  /** `names` is undefined for all tables. */
  addTables(names: readonly string[] | undefined, because: string): void {
    if (!names) this.aboutAll ??= because
    for (const name of names ?? []) if (!this.byTable.has(name)) this.byTable.set(name, because)
  }

  addTable(name: string, because: string): void {
    this.byTable.set(name.toLowerCase(), because)
  }

  about(sql: string): string | undefined {
    return this.aboutTables(listIdentifiers(sql))
  }

  /** `names` is undefined for all tables. */
  aboutTables(names: Iterable<string> | undefined): string | undefined {
    if (!names || this.aboutAll !== undefined) return this.any
    for (const name of names) {
      const because = this.byTable.get(name)
      if (because !== undefined) return because
    }
    return undefined
  }

  get any(): string | undefined {
    return this.aboutAll ?? [...this.byTable.values()][0]
  }

  /** A sentence for each table, for the report. */
  get all(): readonly string[] {
    const tables = [...this.byTable].map(([name, because]) => `${name}: ${because}`)
    return this.aboutAll === undefined ? tables : [`all tables: ${this.aboutAll}`, ...tables]
  }
}
