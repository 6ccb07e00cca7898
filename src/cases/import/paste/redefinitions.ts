import { normalizeIdentifier, normalizeQualifiedName } from '../../../sql/identifiers.js'
import { isIdentifier, significantTokens } from '../../../sql/lexer.js'
import { changesSearchPath } from '../../../sql/setting.js'
import { readTarget } from '../../../sql/statement-target.js'
import { applyTextEdits } from '../../../sql/text-edits.js'

const CREATES = /^CREATE (?:UNIQUE |UNLOGGED |MATERIALIZED )?(?:TABLE|VIEW|INDEX|SEQUENCE|TYPE)$/

/** Where a statement stands in a report. */
export interface Example {
  /** The number of its code block. */
  readonly block: number
  readonly session: string
}

/**
 * The code blocks of a report often define the same table, each for a new database. The later one gets a new name.
 * Dropping the earlier one instead would be a write that the user has not asked for.
 */
export class Redefinitions {
  private readonly created = new Map<string, Example>()
  /** The suffix of each name that was defined again. */
  private readonly suffixes = new Map<string, string>()
  private readonly renamed = new Set<string>()
  private readonly head: string

  constructor(head: string) {
    this.head = head.toLowerCase()
  }

  /** Returns the statement with the current names. */
  rename(sql: string, example: Example): string {
    if (changesSearchPath(sql)) this.created.clear()
    const { head = '', text = '', name = '' } = readTarget(sql) ?? {}
    const key = normalizeQualifiedName(text)
    if (head.startsWith('DROP')) this.created.delete(key)
    if (CREATES.test(head) && name !== 'on') {
      if (this.isRepeated(this.created.get(key), example) && this.canRename(name))
        this.chooseSuffix(name, example.block)
      this.created.set(key, example)
    }
    return this.suffixes.size === 0 ? sql : this.addSuffixes(sql)
  }

  remarks(): readonly string[] {
    return [...this.renamed]
  }

  /** The conflict may be the point, if two sessions have it or the report mentions it. */
  private isRepeated(earlier: Example | undefined, { block, session }: Example): boolean {
    if (earlier?.session !== session || earlier.block === block) return false
    return !this.head.includes('already exist')
  }

  /** A name in a string or in a command of psql would still mean the earlier object. */
  private canRename(name: string): boolean {
    const unread = this.head.match(/'[^'\n]*'|\$\$[^$]*\$\$|^.*\\(?:copy|bind)\b.*|^\.import .*/gm)
    return !unread?.some((text) => text.split(/[^\p{L}\w]/u).includes(name))
  }

  private chooseSuffix(name: string, block: number): void {
    let number = block
    while (this.head.includes(`${name}_${number}`)) number += 1
    this.suffixes.set(name, `_${number}`)
    this.renamed.add(`code block ${block} defines ${name} again, so it uses ${name}_${number}`)
  }

  private addSuffixes(sql: string): string {
    const edits = significantTokens(sql).flatMap((token) => {
      const suffix = isIdentifier(token) && this.suffixes.get(normalizeIdentifier(token.text))
      const end = token.start + token.text.replace(/"$/, '').length
      return suffix ? { start: end, end, text: suffix } : []
    })
    return applyTextEdits(sql, edits)
  }
}
