import { normalizeIdentifier } from '../../src/sql/identifiers.js'
import { isSignificant, tokenize } from '../../src/sql/lexer.js'
import { type BenchCase, readCaseTag } from './cases.js'
import { bindNames } from './plain-duckdb.js'
import type { Sabotage } from './sabotage.js'

/** One execution of a case. goldeneye gives each execution its own schema. */
interface Execution {
  readonly caseIndex: number
  /** How often each fingerprint has arrived. */
  readonly counts: Map<string, number>
}

interface Aim {
  readonly sabotage: Sabotage
  readonly fingerprint: string
  /** Which of the statements with that fingerprint to hit, from 1. */
  readonly occurrence: number
}

/** Recognizes the statements of the cases as they reach the server during one command. */
export class Traffic {
  private readonly executions = new Map<string, Execution>()
  private readonly aims = new Map<number, Aim>()
  private readonly hit = new Set<number>()
  private isOnce = false

  /** Forgets the last command. In the next, each of these cases gets its sabotage in every execution, or only in the first. */
  reset(sabotages: readonly (readonly [BenchCase, Sabotage])[], isOnce = false): void {
    this.isOnce = isOnce
    for (const old of [this.executions, this.aims, this.hit]) old.clear()
    for (const [one, sabotage] of sabotages) {
      const upToTarget = listFingerprints(one).slice(0, sabotage.at + 1)
      const fingerprint = upToTarget.at(-1) ?? ''
      const occurrence = upToTarget.filter((other) => other === fingerprint).length
      this.aims.set(one.index, { sabotage, fingerprint, occurrence })
    }
  }

  /** Counts a statement, and returns its sabotage if it has one. */
  observe(schema: string, sql: string): Sabotage | undefined {
    const caseIndex = readCaseTag(sql)
    if (caseIndex !== undefined) this.executions.set(schema, { caseIndex, counts: new Map() })
    const execution = this.executions.get(schema)
    if (!execution || caseIndex !== undefined) return undefined
    const fingerprint = computeFingerprint(sql)
    const count = (execution.counts.get(fingerprint) ?? 0) + 1
    execution.counts.set(fingerprint, count)
    const aim = this.aims.get(execution.caseIndex)
    if (aim?.fingerprint !== fingerprint || aim.occurrence !== count) return undefined
    if (this.isOnce && this.hit.has(execution.caseIndex)) return undefined
    this.hit.add(execution.caseIndex)
    return aim.sabotage
  }

  wasHit({ index }: BenchCase): boolean {
    return this.hit.has(index)
  }

  /**
   * Lists the statements whose fingerprint arrived exactly as often as the case has it. Only these
   * are sabotaged, because the others were not sent, or look like one of goldeneye's own queries.
   */
  listRecognized(one: BenchCase): readonly number[] {
    const first = [...this.executions.values()].find(({ caseIndex }) => caseIndex === one.index)
    const all = listFingerprints(one)
    return all.flatMap((fingerprint, at) =>
      first?.counts.get(fingerprint) === all.filter((other) => other === fingerprint).length
        ? [at]
        : [],
    )
  }
}

function listFingerprints({ statements }: BenchCase): readonly string[] {
  return statements.map(({ sql }) => computeFingerprint(bindNames(sql)))
}

/** The statement without what goldeneye may change: qualifiers, its own names, spelling and column defaults. */
function computeFingerprint(sql: string): string {
  const words = tokenize(sql)
    .filter(isSignificant)
    .filter(({ text }, at, all) => text !== '.' && all[at + 1]?.text !== '.')
    .map(({ kind, text }) =>
      kind === 'string' || text.includes('goldeneye_') ? '?' : normalizeIdentifier(text),
    )
  const end = ['create', 'alter'].includes(words[0] ?? '')
    ? words.findIndex((word) => word === '(' || word === 'default')
    : -1
  return (end < 0 ? words : words.slice(0, end)).join(' ')
}
