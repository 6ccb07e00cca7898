import { NULL_ERROR, type Probe } from '../../../cases/features/effects/probe.js'
import { extractQuery, listProbes } from '../../../cases/features/effects/query-probes.js'
import {
  listWriteEffects,
  listWriteForms,
  type TableDigest,
} from '../../../cases/features/effects/write-effects.js'
import type { FunctionNames } from '../../../cases/features/reading.js'
import { listValueClasses } from '../../../cases/features/value-features.js'
import { firstLine } from '../../../core/clip.js'
import { isSuccess, type Outcome, type Reply } from '../../../core/outcome.js'
import { type Plan, statementsOf } from '../../../core/plan.js'
import type { Statement } from '../../../core/statement.js'
import type { Target } from '../../../core/target.js'
import { executePlan } from '../../../execute/execute.js'
import type { ObserveSettings } from '../../../runner/observe.js'
import { overrideTargetSessions } from '../../../runner/with-sessions.js'
import { readDdl } from '../../../sql/ddl/read-ddl.js'
import { listIdentifiers } from '../../../sql/identifiers.js'
import { inlineParametersAsLiterals } from '../../../sql/parameters.js'
import { splitStatements } from '../../../sql/split.js'
import { isDml, mayChangeRows } from '../../../sql/statement-classes.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { readTarget } from '../../../sql/statement-target.js'
import { ProbedSession } from './probed-session.js'

export interface ObservedEffects {
  readonly features: readonly string[]
  /** The SQL of the step at which a probe timed out or crashed. The effects from there on are unknown. */
  readonly stoppedAt?: string
}

export interface EffectOptions {
  readonly functions: FunctionNames
  /** If set, no query is probed for another feature. */
  readonly isWanted?: (feature: string) => boolean
}

/**
 * Runs a plan on the reference to find what its clauses do to its data. This is a separate run, so
 * that a probe cannot change the case's other features. Throws TargetLost.
 */
export async function observeEffects(
  plan: Plan,
  target: Target,
  { timeoutMs, nowNs, nextScope, ...options }: ObserveSettings & EffectOptions,
): Promise<ObservedEffects> {
  const finder = new EffectFinder(plan, options)
  const limits = { timeoutMs }
  const probed = overrideTargetSessions(target, (opened) => {
    const session = new ProbedSession(opened, limits)
    return { send: (one) => finder.send(one, session) }
  })
  await executePlan(plan, probed, { scope: nextScope(), limits, nowNs, readState: false })
  return { features: [...finder.features], stoppedAt: finder.stoppedAt }
}

type Ask = (sql: string) => Promise<Outcome | undefined>

const STORED_ROWS_MAX = 1000

class EffectFinder {
  readonly features = new Set<string>()
  stoppedAt: string | undefined
  /** The query of each view. */
  private readonly views = new Map<string, string>()
  private readonly lastWrites: ReadonlySet<string>

  constructor(
    plan: Plan,
    private readonly options: EffectOptions,
  ) {
    const writes = statementsOf(plan)
      .flatMap(listTexts)
      .filter((text) => mayChangeRows(statementKind(text)))
    this.lastWrites = new Set(
      new Map(writes.map((text) => [readTarget(text)?.text, text])).values(),
    )
  }

  /** Sends a batch one statement at a time, so that each is probed with the data that it sees. */
  async send(whole: Statement, session: ProbedSession): Promise<Reply> {
    const texts = listTexts(whole)
    // Such a statement is not meant to run to its end.
    const isPartial = whole.wire?.describeOnly || whole.wire?.cancelAfterMs !== undefined
    if (isPartial || texts.length === 0) return session.send(whole)
    const ask: Ask = async (sql) => {
      if (this.stoppedAt !== undefined || session.status === 'E') return undefined
      const outcome = await session.ask(sql)
      if (outcome?.kind === 'unknown') this.stoppedAt = whole.sql
      return outcome
    }
    const outcomes: Outcome[] = []
    for (const sql of texts) {
      await this.probeQueries(sql, ask)
      const reply = await this.watchWrite(sql, ask, () =>
        session.send(texts.length === 1 ? whole : { ...whole, sql, params: [] }),
      )
      outcomes.push(...reply.outcomes)
      if (!outcomes.every(isSuccess)) break
    }
    return { outcomes, status: session.status }
  }

  /** Probes a statement's own query, and those of the views that it reads. */
  private async probeQueries(text: string, ask: Ask): Promise<void> {
    const kind = statementKind(text)
    if (kind === 'CREATE VIEW')
      this.views.set(readTarget(text)?.name ?? '', readDdl(text)?.query ?? '')
    const own = extractQuery(text)
    const queries = new Set(own === undefined ? [] : [own])
    for (const query of queries) {
      for (const name of listIdentifiers(query))
        queries.add(extractQuery(this.views.get(name) ?? '') ?? query)
      await this.probeQuery(query, query === own ? kind : 'VIEW', ask)
    }
  }

  private async probeQuery(query: string, kind: string, ask: Ask): Promise<void> {
    const { functions, isWanted } = this.options
    let original: Outcome | undefined
    let again: Outcome | undefined
    for (const probe of listProbes(query, functions)) {
      const feature = `effect:${kind}: ${probe.effect}`
      if (this.features.has(feature) || isWanted?.(feature) === false) continue
      original ??= await ask(buildDigestQuery(query))
      if (!isSuccess(original)) return
      const probed = await ask(buildDigestQuery(probe.sql))
      if (!showsEffect(probe, probed, [original, original])) continue
      again ??= await ask(buildDigestQuery(query))
      if (!isSuccess(again)) return
      if (showsEffect(probe, probed, [original, again])) this.features.add(feature)
    }
  }

  /** Compares a table before and after a write, and classifies the values that its last write leaves. */
  private async watchWrite(text: string, ask: Ask, send: () => Promise<Reply>): Promise<Reply> {
    const table = readTarget(text)?.text
    if (table === undefined) return send()
    const kind = statementKind(text)
    // The row count of a plain INSERT says all there is to know.
    const isWatched = isDml(kind) && listWriteForms(text).join() !== 'INSERT'
    const before = isWatched && (await readTableDigest(table, ask))
    const source = before && kind === 'INSERT' && extractQuery(text)
    const offered = source ? (await readTableDigest(`(${source}\n)`, ask))?.rowCount : undefined
    const reply = await send()
    const [outcome] = reply.outcomes
    const after = before && (await readTableDigest(table, ask))
    if (after && isSuccess(outcome)) {
      const affected = (outcome.kind === 'rows' ? outcome.rows.length : outcome.affected) ?? 0
      for (const effect of listWriteEffects(text, { before, after, affected, offered }))
        this.features.add(`effect:${effect}`)
    }
    if (this.lastWrites.has(text))
      for (const label of listValueClasses(await ask(`FROM ${table} LIMIT ${STORED_ROWS_MAX}`)))
        this.features.add(`stored:${label}`)
    return reply
  }
}

/** A probe may lack some of the parameters, so their values are written out. */
function listTexts(one: Statement): readonly string[] {
  return splitStatements(inlineParametersAsLiterals(one)).map(({ text }) => text)
}

/** Selects two checksums of a result: one that ignores the order of its rows, and one that does not. */
function buildDigestQuery(query: string): string {
  const rows = `SELECT row(*COLUMNS(*))::VARCHAR AS r, row_number() OVER () AS n FROM (${query}\n)`
  return `SELECT sum(hash(r)), sum(hash(n || r)) FROM (${rows})`
}

/** `original` has two runs of the query. If those differ, a third result shows nothing. */
function showsEffect(
  { sign }: Probe,
  outcome: Outcome | undefined,
  original: readonly (Outcome | undefined)[],
): boolean {
  // Other errors may quote the query in a later line.
  if (sign === 'error')
    return outcome?.kind === 'error' && firstLine(outcome.message).endsWith(NULL_ERROR)
  const [probed, first, second] = [outcome, ...original].map((one) =>
    one?.kind === 'rows' ? one.rows[0]?.[sign === 'rows' ? 0 : 1] : undefined,
  )
  return probed !== undefined && first === second && probed !== first
}

async function readTableDigest(table: string, ask: Ask): Promise<TableDigest | undefined> {
  const outcome = await ask(`SELECT count(*), sum(hash(COLUMNS(*))) FROM ${table}`)
  if (outcome?.kind !== 'rows') return undefined
  const [count, ...sums] = outcome.rows[0] ?? []
  return { rowCount: Number(count), sums }
}
