import {
  type Capability,
  type ClientCall,
  type Combination,
  type Comparison,
  defineProgram,
  describeOutcome,
  EFFECT_OF,
  endOfWrite,
  type Outcome,
  readArguments,
  statement,
} from '../../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  isDone,
  waitMilliseconds,
  withConnection,
} from '../../attach-storm/at-once/client-routines.js'
import { newStorm } from '../../attach-storm/at-once/storm.js'
import { parseNameList } from '../../write-bursts/name-list.js'
import { POLL_MS, pollUntil } from '../routines.js'
import {
  type CombinationRun,
  listRunnable,
  listSupportedNames,
  writeRun,
} from './combination-runs.js'
import { translateReleasedNames } from './released-names.js'

/** Each attempt uses the next node. */
const ATTEMPTS_MAX = 3
/** Limits the objects that pile up during a slow recovery. */
const UNVERIFIED_MAX = 60
const CONTINUOUS_PAUSE_MS = 100
/** After the first fault, each request runs the next this many combinations. */
const PER_REQUEST = 16

/** An effect is compared with the server's own earlier one. Triage may also send its query to the reference. */
const OWN_TEXT: Comparison = { rows: 'count', because: 'each dialect prints a row in its own way' }

/** The state that a series shares with the schema writer. */
export class SchemaChanges {
  /** The names of the combinations that the server accepts. Empty if the case has no schema writer. */
  names: readonly string[] = []
  /** The number of combinations that must still run. */
  due = 0
  isRunning = false
  /** Set while a node recovers, which takes an unknown time. */
  isContinuous = false
  /** The executions whose statements were all acknowledged since the last `verify`. */
  readonly acknowledged: CombinationRun[] = []
  readonly toClean: CombinationRun[] = []
  /** The executions from before the first fault. Their objects stay. */
  lasting: readonly CombinationRun[] | undefined

  /** What each combination's query returned before the first fault. */
  private readonly expected = new Map<string, string | null>()

  /** Has the writer run more combinations from now on. The first request runs them all. */
  request(): void {
    this.due = Math.min(this.names.length, this.lasting ? PER_REQUEST : Infinity)
  }

  /** Waits until the writer is idle. It gets no further combination once the time limit has expired. */
  *finish(): ClientRoutine<void> {
    this.isContinuous = false
    yield { kind: 'start-limit', limit: 'restart' }
    while (this.due > 0) if (!isDone(yield { kind: 'retry', ms: POLL_MS })) this.due = 0
    while (this.isRunning) yield* waitMilliseconds(POLL_MS)
  }

  /**
   * Queries the effect of each acknowledged execution, for the oracle. Call it once the nodes agree.
   * `recent` leaves out the lasting ones. Returns false if one is wrong.
   */
  *verify(scope?: 'recent'): ClientRoutine<boolean> {
    const { expected, lasting } = this
    const recent = this.acknowledged.splice(0)
    const left = [...(scope === 'recent' ? [] : (lasting ?? [])), ...recent]
    let isRight = true
    yield* pollUntil('restart', POLL_MS, function* () {
      yield* withConnection(function* () {
        for (const run of [...left]) {
          const outcome = yield* queryEffect(run, expected.get(run.name))
          if (outcome?.kind === 'unknown') return
          const value = outcome?.kind === 'rows' ? outcome.rows[0]?.[0] : undefined
          if (value !== undefined && !lasting) expected.set(run.name, value)
          isRight &&= value === undefined || value === expected.get(run.name)
          left.shift()
        }
      })
      return left.length === 0
    })
    if (lasting) this.toClean.push(...recent)
    this.lasting ??= recent.filter(({ name }) => expected.has(name))
    this.names = [...expected.keys()]
    return isRight
  }
}

export const newSchemaChanges = (): SchemaChanges => new SchemaChanges()

function* queryEffect(
  { name, statements, query }: CombinationRun,
  expected: string | null | undefined,
): ClientRoutine<Outcome | undefined> {
  const about = `${EFFECT_OF}${name}:\n${statements.join(';\n')}`
  if (expected !== undefined) yield { kind: 'note', note: { kind: 'asks', about, row: [expected] } }
  const { outcomes } = yield { kind: 'send', statement: statement(query, { compare: OWN_TEXT }) }
  return outcomes.at(-1)
}

/** The default for a case file that names no combinations. */
function assumeCapabilities(isDuckDB: boolean): (one: Capability) => boolean {
  return (one) => isDuckDB || one !== 'duckdb-types'
}

export const schemaWriter = defineProgram({
  name: 'schema-writer',
  summary: 'Sends combinations of DDL and writes around each fault of a series.',
  connects: true,
  reducible: {
    argument: 'scripts',
    get names() {
      return [...listRunnable().keys()]
    },
  },
  read: (args) => {
    const { duckdb, scripts } = readArguments('schema-writer', args, { duckdb: false, scripts: '' })
    return scripts === ''
      ? listSupportedNames(assumeCapabilities(duckdb))
      : [...new Set(parseNameList(translateReleasedNames(scripts), [...listRunnable().keys()]))]
  },
  start: function* (names, { share }: ClientCall): Client {
    const [storm, changes] = [share(newStorm), share(newSchemaChanges)]
    const writer = new CombinationRunner(changes)
    changes.names = names
    for (let turn = 0; storm.isHeld;) {
      const combination = listRunnable().get(changes.names[turn % changes.names.length] ?? '')
      const isWanted =
        changes.due > 0 || (changes.isContinuous && changes.acknowledged.length < UNVERIFIED_MAX)
      if (combination && isWanted) {
        turn += 1
        changes.due = Math.max(changes.due - 1, 0)
        changes.isRunning = true
        yield* writer.run(combination)
        changes.isRunning = false
      }
      if (changes.due === 0) yield* waitMilliseconds(CONTINUOUS_PAUSE_MS)
    }
    yield { kind: 'close' }
  },
})

class CombinationRunner {
  private executions = 0
  private isConnected = false
  private lastFailure = ''

  constructor(private readonly changes: SchemaChanges) {}

  /** A combination that fails starts again with new names, so an unknown outcome affects nothing that is verified. */
  *run(combination: Combination): ClientRoutine<void> {
    const { acknowledged, toClean, lasting } = this.changes
    for (const old of toClean.splice(0, 2)) yield* this.sendAll(old.cleanup)
    for (let left = ATTEMPTS_MAX; left > 0; left -= 1) {
      this.executions += 1
      const execution = writeRun(combination, this.executions) as CombinationRun
      const isAcknowledged = yield* this.sendAll(execution.statements)
      if (isAcknowledged) return void acknowledged.push(execution)
      toClean.push(execution)
      yield* waitMilliseconds(POLL_MS)
    }
    if (!lasting)
      yield {
        kind: 'note',
        note: { kind: 'fact', what: 'schema-change-skipped', because: this.lastFailure },
      }
  }

  private *sendAll(texts: readonly string[]): ClientRoutine<boolean> {
    this.isConnected ||= isDone(yield { kind: 'open' })
    for (const sql of texts) {
      if (!this.isConnected) return false
      const reply = yield { kind: 'send', statement: statement(sql) }
      if (endOfWrite(reply.outcomes.at(-1), reply) === 'done') continue
      this.lastFailure = describeOutcome(reply.outcomes.at(-1))
      this.isConnected = false
      yield { kind: 'close' }
    }
    return this.isConnected
  }
}
