import { hasFaultSteps } from '../../../core/fault-step.js'
import type { Step } from '../../../core/plan.js'
import { statement } from '../../../core/statement.js'
import {
  linkObjects,
  listStepEffects,
  Sources,
  type StatementEffects,
} from '../../../sql/dependence.js'
import { splitTexts } from '../../../sql/split.js'
import { controlsTransaction } from '../../../sql/statement-kind.js'
import { getSameLabel } from './tidy.js'
import { dropEmptyTransactions, getStepSql } from './transactions.js'
import { replaceSqlAndPruneParams } from './with-text.js'

/** What the lexer finds in a step. No parser is needed, so this works for any SQL dialect. */
interface StepInfo {
  readonly step: Step
  readonly kind: string
  readonly names: ReadonlySet<string>
  readonly statements: readonly StatementEffects[]
}

const IN_SCHEMA = /^(?:TABLE|VIEW|MACRO|SEQUENCE|TYPE|INDEX|FUNCTION)$/
const SURROUNDING_KINDS = new Set(['ATTACH', 'USE', 'SET', 'CREATE SCHEMA', 'fault'])

/**
 * Yields guesses at the steps that the last one depends on, smallest first. A correct guess saves
 * most of a sweep.
 */
export function* generateDependencySlices(steps: readonly Step[]): Generator<readonly Step[]> {
  const readings = steps.map(analyzeStep)
  const last = readings.at(-1)
  if (!last) return
  const created = collectCreatedNames(readings)
  const names = addDependencies(readings, findLastUsedObjects(readings, created))
  const isRelevant = (reading: StepInfo) => [...reading.names].some((name) => names.has(name))
  for (const [hasQueries, hasTransactions] of GUESSES) {
    for (const ofSession of [last.step.session, undefined]) {
      yield readings
        .filter((reading) => hasQueries || reading === last || !isQuery(reading, last))
        .filter((reading) => ofSession === undefined || reading.step.session === ofSession)
        .filter(
          (reading) =>
            reading === last ||
            isSameStatement(reading.step, last.step) ||
            SURROUNDING_KINDS.has(reading.kind) ||
            (hasTransactions && isTransaction(reading)) ||
            isRelevant(reading),
        )
        .map((reading) => reading.step)
    }
  }
}

/** Returns the smallest guess, or undefined if the last step uses nothing that another step creates. */
export function findSmallestSlice(steps: readonly Step[]): readonly Step[] | undefined {
  const [smallest] = generateDependencySlices(steps)
  return smallest && smallest.length > 1 ? smallest : undefined
}

/**
 * Like `generateDependencySlices`, but also removes statements within multi-statement steps, for cases in
 * which one step creates several objects. A DuckLake catalog has thirty tables and each commit
 * writes to many of them, so no whole step can be dropped. `about` is a text that names the
 * relevant objects. By default they come from the last step.
 */
export function* generateStatementSlices(
  steps: readonly Step[],
  about?: string,
): Generator<readonly Step[]> {
  const batches = steps.map((step) => splitStepByStatement(step).map(analyzeStep))
  const hasLargeBatch = batches.some((batch) => collectCreatedNames(batch).size > 1)
  // With faults, each candidate is slow, so a good guess is worth as much.
  if (!hasLargeBatch && !hasFaultSteps({ steps })) return
  const readings = batches.flat()
  const created = collectCreatedNames(readings)
  const used = ({ names }: Pick<StepInfo, 'names'>) => [...names].filter((one) => created.has(one))
  const sought = about
    ? new Set(used({ names: new Set(about.toLowerCase().split(/\W+/)) }))
    : findLastUsedObjects(steps.map(analyzeStep), created)
  if (sought.size === 0) return
  const names = addDependencies(readings, sought, ({ writes }) =>
    writes.slice(0, 1).map(({ name }) => name),
  )
  const ofLast = new Set(about ? [] : batches.at(-1)?.map(({ step }) => getStepSql(step)))
  const isNeeded = (one: StepInfo) => used(one).every((name) => names.has(name))
  const needed = readings.filter(isNeeded)
  const writes = needed.filter((one) => !isSelect(one) || ofLast.has(getStepSql(one.step)))
  const plain = writes.filter((one) => !isTransaction(one))
  for (const guess of [plain, ...[writes, needed].map(keepNonEmptyTransactions)]) {
    const kept = new Set(guess)
    yield steps.flatMap((step, at) => filterStepStatements(kept, step, batches[at] ?? []))
  }
}

function splitStepByStatement(step: Step): readonly Step[] {
  if (step.kind !== 'statement') return [step]
  return splitTexts(step.statement.sql).map((text) => ({ ...step, statement: statement(text) }))
}

/**
 * Removes the same statements from the PostgreSQL variant. If that has a different number of
 * statements, the step is kept whole, so that both sides still do the same.
 */
function filterStepStatements(
  kept: ReadonlySet<StepInfo>,
  step: Step,
  batch: readonly StepInfo[],
): Step[] {
  const isKept = batch.map((one) => kept.has(one))
  if (!isKept.includes(false)) return [step]
  if (!isKept.includes(true) || step.kind !== 'statement') return []
  const part = (text: string) => splitTexts(text).filter((_, at) => isKept[at])
  const { sql, postgres } = step.statement
  if (postgres && splitTexts(postgres).length !== batch.length) return [step]
  const shorter = replaceSqlAndPruneParams(step.statement, part(sql).join('; '))
  const second = postgres && { postgres: part(postgres).join('; ') }
  return [{ ...step, statement: { ...shorter, ...second } }]
}

function keepNonEmptyTransactions(readings: readonly StepInfo[]): readonly StepInfo[] {
  const kept = new Set(dropEmptyTransactions(readings.map(({ step }) => step)))
  return readings.filter(({ step }) => kept.has(step))
}

function collectCreatedNames(readings: readonly StepInfo[]): ReadonlySet<string> {
  return new Set(readings.flatMap(({ statements }) => statements.flatMap(listCreated)))
}

const isSelect = ({ kind }: StepInfo) => kind === 'SELECT'

/**
 * Whether each guess keeps queries (which rarely affect later results) and transaction control
 * statements.
 */
const GUESSES = [
  [false, false],
  [true, false],
  [true, true],
] as const

function isQuery({ kind, step }: StepInfo, last: StepInfo): boolean {
  return kind === 'SELECT' && !isSameStatement(step, last.step)
}

/**
 * Whether two steps send the same statement in different protocol modes, so that their results can
 * be compared.
 */
function isSameStatement(one: Step, other: Step): boolean {
  return getSameLabel(one) !== undefined && getSameLabel(one) === getSameLabel(other)
}

/** Steps that open or close a session count too, because they end a transaction. */
function isTransaction({ kind, step }: StepInfo): boolean {
  return (
    (step.kind !== 'statement' && step.kind !== 'fault') ||
    controlsTransaction(kind) ||
    kind === 'SAVEPOINT'
  )
}

/**
 * Returns the created objects that the last step uses. If it uses none, like a COMMIT, returns
 * those that its session used last.
 */
function findLastUsedObjects(readings: readonly StepInfo[], created: ReadonlySet<string>) {
  const session = readings.at(-1)?.step.session
  const ofSession = readings.filter(({ step }) => step.session === session)
  const used = ofSession.findLast(({ names }) => [...names].some((name) => created.has(name)))
  return new Set([...(used?.names ?? [])].filter((name) => created.has(name)))
}

/** Adds every name that the definitions of these names use, such as a view's tables or a table's sequence. */
function addDependencies(
  readings: readonly StepInfo[],
  seed: ReadonlySet<string>,
  listTargets = listCreated,
): ReadonlySet<string> {
  const links = linkObjects(
    readings.flatMap(({ statements }) => statements),
    listTargets,
  )
  return new Sources(links).add(seed).names.intersection(collectCreatedNames(readings))
}

function listCreated({ writes }: StatementEffects): readonly string[] {
  return writes.flatMap(({ action, type, name }) =>
    action === 'create' && IN_SCHEMA.test(type) ? name : [],
  )
}

function analyzeStep(step: Step): StepInfo {
  const statements = listStepEffects(step)
  const kind = step.kind === 'statement' ? (statements[0]?.kind ?? '') : step.kind
  return { step, kind, statements, names: new Set(statements.flatMap(({ names }) => [...names])) }
}
