import type { ClientSpec, SessionSpec, Step } from '../../../model/plan.js'
import { PlanBuilder } from '../../plan-builder.js'
import { DatabaseChoice } from '../databases.js'
import { detectOrigin } from '../postgres/origin.js'
import { Translator } from '../postgres/translator.js'
import { ScriptReader } from '../psql/script.js'
import { SkipCount, type SkippedInput } from '../skips.js'

interface ScriptOptions {
  /** The beginning of the script, which tells whether it is a dump. */
  readonly head: string
  readonly fromDatabase?: string | undefined
  /** Of the script that was read before, to know how many statements each database has. */
  readonly choice?: DatabaseChoice | undefined
}

/** Turns a script into steps, as a whole or piece by piece. */
export class ScriptSteps {
  private readonly script: ScriptReader
  private readonly translator: Translator
  private readonly skips = new SkipCount()
  private readonly plan = new PlanBuilder()

  readonly choice: DatabaseChoice
  private readonly isCounted: boolean

  constructor(path: string, { head, fromDatabase, choice }: ScriptOptions) {
    const asked = /^\\c(?:onnect)?\s/m.test(head) ? fromDatabase : undefined
    this.choice = choice ?? new DatabaseChoice(path, asked)
    this.isCounted = choice !== undefined
    this.script = new ScriptReader(path, this.plan, this.skips)
    this.translator = new Translator(detectOrigin(head))
  }

  /** Reads the next whole lines. Throws UsageError with the line. */
  read(text: string, isLast: boolean) {
    const { plan } = this
    this.script.read(text, isLast)
    if (isLast) plan.end()
    const read = plan.steps.map((step, index) => {
      const { mainLine: line = 1, database } = plan.places[index] ?? {}
      return { step, line, database, sql: step.kind === 'statement' ? step.statement.sql : '' }
    })
    plan.steps = []
    plan.places = []
    if (!this.isCounted) this.choice.count(read)
    const placed = this.choice
      .select(read, this.skips)
      .flatMap(({ step, line }) => this.translated(step).map((one) => ({ step: one, line })))
    return { steps: placed.map(({ step }) => step), lines: placed.map(({ line }) => line) }
  }

  get sessions(): readonly SessionSpec[] {
    return this.plan.sessions
  }

  get clients(): readonly ClientSpec[] {
    return this.plan.clients
  }

  get includes(): readonly string[] {
    return this.script.includes.paths
  }

  skipped(): readonly SkippedInput[] {
    return this.skips.list()
  }

  remarks(): readonly string[] {
    return [...this.choice.remarks(), ...this.translator.remarks()]
  }

  /** What becomes of one step, in words that both sides understand. */
  private translated(step: Step): readonly Step[] {
    if (step.kind === 'close') this.translator.forget(step.session)
    if (step.kind !== 'statement' || step.statement.postgres !== undefined) return [step]
    const { statement } = step
    const fails = (statement.expect ?? 'ok') !== 'ok'
    return this.translator.translate(statement.sql, step.session, { fails }).flatMap((text) => {
      if (typeof text !== 'string') return [{ ...step, statement: { ...statement, ...text } }]
      this.skips.add(text, statement.sql)
      return []
    })
  }
}

/** Reads plain SQL as psql does (see ScriptReader). */
export function convertScript(text: string, fileName: string, fromDatabase?: string) {
  const script = new ScriptSteps(fileName, { head: text, fromDatabase })
  const { steps, lines } = script.read(text, true)
  const { sessions, clients } = script
  const plan = { sessions, steps, ...(clients.length > 0 && { clients }), features: [] }
  return {
    plan,
    lines,
    skipped: script.skipped(),
    remarks: script.remarks(),
    includes: script.includes,
  }
}
