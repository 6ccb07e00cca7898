import type { LoadedCase } from '../../cases/import/loaded-case.js'
import type { StepsPart } from '../../cases/import/stream/case-stream.js'
import type { SourceStatement } from '../../core/input.js'
import type { Step } from '../../core/plan.js'
import { statement } from '../../core/statement.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { readEffects } from '../../sql/effects.js'
import { listIdentifiers, normalizeQualifiedName } from '../../sql/identifiers.js'
import { changesSearchPath } from '../../sql/setting.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { Name } from '../../sql/statement-target.js'

const SAMPLE_ROWS = 1_000
const TABLES_MAX = 1_000

type Steps = Pick<StepsPart, 'steps' | 'lines' | 'sources'>

interface PlacedStep {
  readonly step: Step
  readonly line: number
  readonly source?: SourceStatement
}

interface LoadedTable extends Name {
  readonly session: string
  readonly line: number
}

/**
 * Adds a query for each table that an input fills and never reads. The final state is compared as
 * checksums, which do not show what a client would receive. If the final state cannot be read, every
 * filled table gets such a query.
 */
export function addTableSamples(loaded: LoadedCase, sides: Sides): LoadedCase {
  const {
    lines,
    sources,
    case: { plan },
  } = loaded
  if (!lines || !sources || loaded.isTest || plan.clients) return loaded
  const { steps, ...places } = new TableSampler(sides).extend(
    { steps: plan.steps, lines, sources },
    true,
  )
  if (steps.length === plan.steps.length) return loaded
  return { ...loaded, ...places, case: { ...loaded.case, plan: { ...plan, steps } } }
}

/** Does the same for a streamed file. */
export async function* streamWithTableSamples(
  parts: AsyncIterable<StepsPart>,
  sides: Sides,
): AsyncGenerator<StepsPart> {
  const sampler = new TableSampler(sides)
  let last: StepsPart | undefined
  for await (last of parts) yield { ...last, ...sampler.extend(last, false) }
  if (last) yield { ...last, ...sampler.extend({ steps: [], lines: [], sources: [] }, true) }
}

/** Load scripts and dbt's tests often count rows, which shows none of their values. */
function readsRows(sql: string): boolean {
  return (
    statementKind(sql) === 'SELECT' &&
    /\bfrom\b/i.test(sql) &&
    !/\bselect\s+(?:'[^']*'[\w\s]*,\s*)?count\s*\(/i.test(sql)
  )
}

/** Reads each table in the session that filled it, as late as its name still means the same. */
class TableSampler {
  private readonly tables = new Map<string, LoadedTable>()
  private readonly order: string
  /** The filled tables that a query has read. */
  private readonly read = new Set<string>()
  private readonly hasFinalState: boolean

  /** The order makes the sample of a large table comparable. PostgreSQL sorts text differently, and some types not at all. */
  constructor({ reference, subject, profile }: Sides) {
    this.hasFinalState = profile.capabilities.has('duckdb-catalog')
    this.order = reference.facts.duckdb && subject.facts.duckdb ? ' ORDER BY 1 DESC NULLS LAST' : ''
  }

  extend({ steps, lines, sources }: Steps, isLast: boolean): Steps {
    const all = steps.flatMap((step, at): readonly PlacedStep[] => {
      const line = lines[at] ?? 1
      const isDue =
        step.kind === 'statement'
          ? changesSearchPath(step.statement.sql) || statementKind(step.statement.sql) === 'DETACH'
          : step.kind === 'close'
      if (step.kind === 'statement')
        this.follow(step.statement.sql, { session: step.session, line })
      return [...(isDue ? this.takeSamples(step.session) : []), { step, line, source: sources[at] }]
    })
    if (isLast) all.push(...this.takeSamples())
    return {
      steps: all.map(({ step }) => step),
      lines: all.map(({ line }) => line),
      sources: all.map(({ source }) => source),
    }
  }

  private follow(sql: string, place: Pick<LoadedTable, 'session' | 'line'>): void {
    if (this.hasFinalState && this.tables.size > 0 && readsRows(sql)) this.followQuery(sql)
    const table = readEffects(sql).writes[0]
    if (!table) return
    const kind = statementKind(sql)
    const keyOf = ({ text }: Name): string => normalizeQualifiedName(text)
    const wasLoaded = (kind === 'DROP TABLE' || table.renamed) && this.tables.delete(keyOf(table))
    const isFilled =
      /^(?:INSERT|COPY|MERGE)$/.test(kind) ||
      (kind === 'CREATE TABLE' && /\b(?:select|from|values|pivot)\b/i.test(sql))
    const loaded = isFilled ? table : wasLoaded && table.renamed
    if (loaded && !this.read.has(keyOf(loaded)) && this.tables.size < TABLES_MAX)
      this.tables.set(keyOf(loaded), { ...loaded, ...place })
  }

  private followQuery(sql: string): void {
    const names = listIdentifiers(sql)
    for (const [key, { name }] of this.tables)
      if (names.includes(name) && this.tables.delete(key) && this.read.size < TABLES_MAX)
        this.read.add(key)
  }

  private takeSamples(ofSession?: string): readonly PlacedStep[] {
    return [...this.tables].flatMap(([key, { text, session, line }]) => {
      if (session !== (ofSession ?? session)) return []
      this.tables.delete(key)
      const query = statement(`SELECT * FROM ${text}${this.order} LIMIT ${SAMPLE_ROWS}`, {
        isSample: true,
      })
      return { step: { kind: 'statement', session, statement: query }, line }
    })
  }
}
