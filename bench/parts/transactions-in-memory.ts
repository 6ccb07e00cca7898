import type { Client, ClientEvent } from '../../src/core/client.js'
import type { Outcome, Reply, Row } from '../../src/core/outcome.js'
import type { ClientSpec } from '../../src/core/plan.js'
import type { Statement } from '../../src/core/statement.js'
import { type Dice, diceOf } from '../../src/generate/dice.js'
import { planOf } from '../../src/generate/sample.js'
import { transactions } from '../../workloads/transactions/transactions.js'

/** The isolation behavior of a simulated engine. All but the first two have a bug. */
export type Engine =
  | 'serial'
  | 'snapshot'
  /** The last one to commit wins. */
  | 'lost-update'
  /** Each statement sees what was committed before it. */
  | 'read-committed'
  /** A ROLLBACK occasionally keeps its writes. */
  | 'dirty-rollback'
  /** A transaction occasionally reads a stale snapshot. */
  | 'stale-replica'

const FAULT_EVERY = 10
const STALE_COMMITS = 20
/** A waiting client resumes on one in this many turns. */
const WAITS_FOR = 100

interface Version {
  readonly row: Row
  readonly at: number
}

interface Open {
  readonly began: number
  readonly written: Map<string, Row>
}

const SELECT =
  /FROM \$\{schema\}\.(\w+)(?: WHERE k (?:= (\d+)|IN \((\d+), (\d+)\)|BETWEEN (\d+) AND (\d+)))?/
const UPDATE =
  /UPDATE \$\{schema\}\.(\w+) SET v = (?:v \|\| '(,\d+)'|(\d+))(?:, balance = (-?\d+))? WHERE k = (\d+)/
const INSERT = /INSERT INTO \$\{schema\}\.(\w+) VALUES (.*)$/

/** A minimal MVCC database that understands the statements of the `transactions` workload. */
class Database {
  private readonly tables = new Map<string, Version[][]>()
  private readonly open = new Map<string, Open>()
  private commits = 0
  private count = 0

  constructor(private readonly engine: Engine) {}

  create(sql: string): void {
    const [, table = '', rows = ''] = INSERT.exec(sql) ?? []
    const all = [...rows.matchAll(/\(([^)]*)\)/g)].map(([, row = '']) => row.replaceAll("'", ''))
    if (table)
      this.tables.set(
        table,
        all.map((row) => [{ row: row.split(', '), at: 0 }]),
      )
  }

  /** Returns undefined if the session has to wait. */
  answer(session: string, { sql }: Statement): Outcome | undefined {
    const open = this.open.get(session)
    if (sql === 'BEGIN') {
      if (this.engine === 'serial' && this.open.size > 0) return undefined
      this.count += 1
      const isStale = this.engine === 'stale-replica' && this.count % FAULT_EVERY === 0
      const began = Math.max(0, this.commits - (isStale ? STALE_COMMITS : 0))
      this.open.set(session, { began, written: new Map() })
      return done('BEGIN')
    }
    if (!open) return failed('no transaction')
    if (sql === 'COMMIT' || sql === 'ROLLBACK') return this.end(session, open, sql)
    return sql.startsWith('SELECT') ? this.select(open, sql) : this.update(open, sql)
  }

  private select(open: Open, sql: string): Outcome {
    const [, table = '', ...keys] = SELECT.exec(sql) ?? []
    const [only, one, other, first = 0, last = Infinity] = keys
    const named = [only, one, other].flatMap((key) => (key === undefined ? [] : [Number(key)]))
    const end = Math.min(Number(last) + 1, this.tables.get(table)?.length ?? 0)
    const range = () =>
      Array.from({ length: Math.max(0, end - Number(first)) }, (_, at) => Number(first) + at)
    const asked = named.length > 0 ? named : range()
    const rows = asked.map((key) => this.rowAt(open, table, key))
    return { kind: 'rows', columns: [], rows }
  }

  private rowAt({ began, written }: Open, table: string, key: number): Row {
    const own = written.get(`${table} ${key}`)
    const versions = this.tables.get(table)?.[key] ?? []
    const isNewest = this.engine === 'read-committed'
    return own ?? versions.findLast(({ at }) => isNewest || at <= began)?.row ?? []
  }

  private update(open: Open, sql: string): Outcome {
    const [, table = '', appended, value, balance, key = ''] = UPDATE.exec(sql) ?? []
    const [, old = '', oldBalance] = this.rowAt(open, table, Number(key))
    const more = oldBalance === undefined ? [] : [balance ?? oldBalance]
    open.written.set(`${table} ${key}`, [
      key,
      appended ? `${old}${appended}` : (value ?? ''),
      ...more,
    ])
    return { kind: 'done', affected: 1 }
  }

  private end(session: string, { began, written }: Open, sql: string): Outcome {
    this.open.delete(session)
    const all = [...written].map(([name, row]) => {
      const [table = '', key = ''] = name.split(' ')
      return { row, versions: this.tables.get(table)?.[Number(key)] ?? [] }
    })
    const isKept =
      sql === 'COMMIT' || (this.engine === 'dirty-rollback' && this.count % FAULT_EVERY === 0)
    if (!isKept) return done('ROLLBACK')
    const isLate = all.some(({ versions }) => (versions.at(-1)?.at ?? 0) > began)
    const checks = this.engine !== 'lost-update' && this.engine !== 'read-committed'
    if (isLate && checks) return failed('conflict')
    this.commits += 1
    for (const { row, versions } of all) versions.push({ row, at: this.commits })
    return done(sql)
  }
}

function done(tag: string): Outcome {
  return { kind: 'done', affected: undefined, tag }
}

function failed(message: string): Outcome {
  return { kind: 'error', errorClass: 'transaction', sqlstate: '40001', message }
}

interface Running {
  readonly session: string
  readonly client: Client
  next: IteratorResult<ReturnType<Client['next']>['value']>
}

/**
 * Runs the workload's clients in a seeded interleaving, and returns the events that a real run
 * would record.
 */
export function runInMemory(
  engine: Engine,
  {
    seed,
    sessions,
    commits,
  }: { readonly seed: number; readonly sessions: number; readonly commits: number },
): readonly ClientEvent[] {
  const clients = { writers: undefined, sessions, commits }
  const plan = planOf(transactions, { supports: () => true, maxSteps: 80, clients }, BigInt(seed))
  const database = new Database(engine)
  for (const step of plan.steps) if (step.kind === 'statement') database.create(step.statement.sql)
  const specs = plan.clients ?? []
  const shared = new Map<() => unknown, unknown>()
  const share = <T>(make: () => T): T => {
    if (!shared.has(make)) shared.set(make, make())
    return shared.get(make) as T
  }
  const events: ClientEvent[] = []
  const dice = diceOf(seed)
  for (const at of new Set(specs.map((spec) => spec.at))) {
    const running = specs.filter((spec) => spec.at === at).map((spec) => start(spec, share))
    while (running.length > 0) {
      const index = dice.below(running.length)
      const one = running[index] as Running
      if (one.next.done) running.splice(index, 1)
      else step(one, { database, events, dice })
    }
  }
  return events
}

function start({ session, program, args }: ClientSpec, share: <T>(make: () => T) => T): Running {
  const found = transactions.programs?.find(({ name }) => name === program)
  if (!found) throw new Error(`no program ${program}`)
  const client = found.start({ session, args, share })
  return { session, client, next: client.next(NOTHING) }
}

interface Around {
  readonly database: Database
  readonly events: ClientEvent[]
  readonly dice: Dice
}

const NOTHING: Reply = { outcomes: [], status: undefined }

function step(one: Running, { database, events, dice }: Around): void {
  const { session, client, next } = one
  const request = next.value
  if (!request) return
  const nowNs = BigInt(events.length)
  if (request.kind === 'note')
    events.push({ kind: 'note', session, atNs: nowNs, note: request.note })
  if (request.kind === 'wait' && !dice.chance(1, WAITS_FOR)) return
  if (request.kind !== 'send') {
    one.next = client.next(NOTHING)
    return
  }
  const outcome = database.answer(session, request.statement)
  if (!outcome) return
  const reply: Reply = { outcomes: [outcome], status: outcome.kind === 'error' ? 'I' : 'T' }
  const times = { invokedNs: nowNs, completedNs: nowNs }
  events.push({ kind: 'statement', session, statement: request.statement, ...times, ...reply })
  one.next = client.next(reply)
}
