import type { OriginalForm, SourcePlace, SourceStatement } from '../../../core/input.js'
import type { ClientSpec, SessionSpec, Step } from '../../../core/plan.js'
import { parseCopyToStdout } from '../../../sql/copy-to-stdout.js'
import { hasSqlcAnnotation, numberPlaceholders } from '../../../sql/named-parameters.js'
import { dropOriginal } from '../../../sql/original.js'
import { type Place, PlanBuilder } from '../../plan-builder.js'
import { DatabaseChoice } from '../databases.js'
import { createScriptEscaper } from '../literal-text.js'
import type { InputReading, OmittedForeignKey } from '../loaded-case.js'
import { type BoundForm, findOriginalForm } from '../original-form.js'
import { translateForPlanner } from '../paste/planner-statements.js'
import { detectOrigin } from '../postgres/origin.js'
import { Translator } from '../postgres/translator.js'
import { ScriptReader } from '../psql/script.js'
import type { ScriptFile } from '../psql/script-source.js'
import { SkipCount, type SkippedInput } from '../skips.js'

interface ScriptOptions {
  /** The start of the script, used to detect its dialect and format. */
  readonly head: string
  readonly fromDatabase?: string | undefined
  readonly keepsVolatile?: boolean
  readonly isFuzzed?: boolean
  readonly isDuckDB?: boolean
  /** The statement counts per database, from an earlier pass over the same script. */
  readonly choice?: DatabaseChoice | undefined
}

/** Converts a script to steps, whole or in chunks. */
export class ScriptSteps {
  /** The number of input statements so far, including skipped ones. */
  found = 0
  private script: ScriptReader
  private escapeSteps: ReturnType<typeof createScriptEscaper>
  private readonly translator: Translator
  private skips = new SkipCount()
  private readonly plan = new PlanBuilder()

  readonly choice: DatabaseChoice
  private readonly isCounted: boolean
  private readonly isFuzzed: boolean
  private readonly isSqlc: boolean

  constructor(
    private readonly path: string,
    { head, fromDatabase, choice, keepsVolatile, isFuzzed, isDuckDB }: ScriptOptions,
  ) {
    const asked = /^\\c(?:onnect)?\s/m.test(head) ? fromDatabase : undefined
    this.choice = choice ?? new DatabaseChoice(path, asked)
    this.isCounted = choice !== undefined
    this.isFuzzed = isFuzzed === true
    this.isSqlc = this.isFuzzed && hasSqlcAnnotation(head)
    this.script = new ScriptReader({ path, head }, this.plan, this.skips)
    this.escapeSteps = createScriptEscaper({ path })
    this.translator = new Translator({
      ...detectOrigin(head),
      isScript: true,
      keepsVolatile,
      isFuzzed,
      isDuckDB,
    })
  }

  /** Continues with another file, in the same session and with the same tables. */
  openFile(file: ScriptFile): void {
    this.script = new ScriptReader({ ...file, caseName: this.path }, this.plan, this.skips)
    this.escapeSteps = createScriptEscaper(file)
  }

  /** Forgets how many statements were found and skipped. Call it before `openFile`. */
  resetCounts(): void {
    this.found = 0
    this.skips = new SkipCount()
  }

  /** Reads the next chunk of complete lines. Throws UsageError with the line. */
  read(text: string, isLast: boolean) {
    const { plan } = this
    const skippedBefore = this.skips.total
    this.script.read(text, isLast)
    this.found +=
      this.skips.total -
      skippedBefore +
      plan.steps.filter(({ kind }) => kind === 'statement').length
    if (isLast) plan.end()
    const read = this.escapeSteps(plan.steps).map((given, index) => {
      const place = plan.places[index] as Place
      const { inlined, bound } = separateBinding(given)
      const step = this.isFuzzed ? this.numberParameters(inlined) : inlined
      const sql = step.kind === 'statement' ? step.statement.sql : ''
      return {
        ...place,
        ...this.script.writer.locate(place),
        step,
        sql,
        bound,
        isStatement: step.kind === 'statement',
      }
    })
    plan.steps = []
    plan.places = []
    if (!this.isCounted) this.choice.count(read.filter(({ isStatement }) => isStatement))
    const placed = this.choice
      .select(read, this.skips)
      .flatMap(({ step, sql, bound, mainLine, line, file, shownError }, at, all) => {
        const { isReport, simplifications } = this.script.paste
        // A statement that fails, or ends the report, may itself be the point.
        const isPreparation = isReport && !shownError && at < all.length - 1
        const { steps, original } = this.translateStep(
          step,
          { line, file },
          { bound, isPreparation },
        )
        if (isReport) simplifications.follow(this.translator.listSimplified(), sql, { line, file })
        const isChanged = steps.some((one) => one.kind === 'statement' && one.statement.sql !== sql)
        const source: SourceStatement = {
          line,
          file,
          ...(isChanged && { written: sql }),
          ...(bound && { recorded: bound.sql }),
          ...(original && { original }),
          ...(shownError && { shownError }),
        }
        return steps.map((one) => ({ step: one, mainLine, source }))
      })
    return {
      steps: placed.map(({ step }) => step),
      lines: placed.map(({ mainLine }) => mainLine),
      sources: placed.map(({ step, source }) => (step.kind === 'statement' ? source : undefined)),
    }
  }

  get sessions(): readonly SessionSpec[] {
    return this.plan.sessions
  }

  get clients(): readonly ClientSpec[] {
    return this.plan.clients
  }

  get includes(): readonly string[] {
    return this.script.writer.includes.paths
  }

  skipped(): readonly SkippedInput[] {
    return this.skips.list()
  }

  /** Describes the last file, which is the case's own. */
  reading(): InputReading {
    return this.script.reading()
  }

  remarks(): readonly string[] {
    return [...this.script.remarks(), ...this.choice.remarks(), ...this.translator.remarks()]
  }

  listForeignKeys(): readonly OmittedForeignKey[] | undefined {
    return this.isFuzzed ? this.translator.listOmittedForeignKeys() : undefined
  }

  /** Neither dialect parses the placeholders of most tools. */
  private numberParameters(step: Step): Step {
    if (step.kind !== 'statement') return step
    const { sql, params, postgres } = step.statement
    if (params.length > 0 || postgres !== undefined) return step
    return { ...step, statement: { ...step.statement, sql: numberPlaceholders(sql, this.isSqlc) } }
  }

  /** Translates one step into zero or more steps that both sides can run. */
  private translateStep(
    step: Step,
    place: SourcePlace,
    { bound, isPreparation }: { readonly bound?: BoundForm; readonly isPreparation: boolean },
  ): { readonly steps: readonly Step[]; readonly original?: OriginalForm } {
    if (step.kind === 'close') this.translator.forget(step.session)
    if (step.kind !== 'statement' || step.statement.postgres !== undefined) return { steps: [step] }
    const { statement } = step
    const fails = (statement.expect ?? 'ok') !== 'ok'
    const sql = parseCopyToStdout(statement.sql)?.query ?? statement.sql
    const translate = (one: string) => this.translator.translate(one, step.session, { fails })
    const forPlanner = isPreparation
      ? translateForPlanner(sql, translate, (word) => this.script.paste.prose.mentions(word))
      : undefined
    const parts = forPlanner ?? translate(sql)
    const texts = parts.filter((part) => typeof part !== 'string')
    const reasons = parts.filter((part) => typeof part === 'string')
    this.skips.addRemoved(reasons, statement.sql, {
      ...place,
      isIdle: fails,
      kept: texts,
    })
    return {
      steps: texts.map((text) => ({ ...step, statement: { ...statement, ...text } })),
      original:
        reasons.length === 0 && !forPlanner
          ? findOriginalForm(statement.sql, texts, bound)
          : undefined,
    }
  }
}

/** Takes the values of psql's `\bind` out of a step, whose SQL has them as literals. */
function separateBinding(step: Step): { readonly inlined: Step; readonly bound?: BoundForm } {
  if (step.kind !== 'statement' || !step.statement.isOriginal) return { inlined: step }
  const { postgres: sql = '', params } = step.statement
  return { inlined: { ...step, statement: dropOriginal(step.statement) }, bound: { sql, params } }
}

/** Reads plain SQL as psql does (see ScriptReader). */
export function convertScript(
  text: string,
  fileName: string,
  options: Omit<ScriptOptions, 'head'> = {},
) {
  const script = new ScriptSteps(fileName, { ...options, head: text })
  const { steps, lines, sources } = script.read(text, true)
  const { sessions, clients } = script
  const plan = { sessions, steps, ...(clients.length > 0 && { clients }), features: [] }
  return {
    plan,
    lines,
    sources,
    found: script.found,
    isDuckDB: options.isDuckDB,
    skipped: script.skipped(),
    remarks: script.remarks(),
    reading: script.reading(),
    foreignKeys: script.listForeignKeys(),
    includes: script.includes,
  }
}
