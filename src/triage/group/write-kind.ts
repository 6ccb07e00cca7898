import { listStepIdentifiers } from '../../compare/affected-objects.js'
import { volatileCall } from '../../compare/determined/volatile.js'
import type { DataEffect } from '../../core/mismatch-code.js'
import type { Plan, Step } from '../../core/plan.js'
import { listStepEffects } from '../../sql/dependence.js'
import { splitStatements } from '../../sql/split.js'
import {
  controlsTransaction,
  isRead,
  listStatementKinds,
  statementKind,
} from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'
import { tokenizeWithDepth } from '../../sql/token-depth.js'
import {
  collectCaseFeatures,
  listDistinctiveFeatures,
  listNonTypeFeatures,
  MULTI_STATEMENT,
} from '../key/case-features.js'

/**
 * Recognizes writes that resemble the wrong write of a reduced case: the same statement kind and
 * features, in a case with the same types and volatile functions.
 */
export class WriteKind {
  /** The reduced case, up to and including its write. */
  readonly plan: Plan
  readonly kind: string | undefined
  readonly effect: DataEffect | undefined
  private readonly features: readonly string[]
  /**
   * Taken from the whole case, because types usually appear in the table definition rather than in
   * the write.
   */
  private readonly types: readonly string[]
  /** The clock or random function of the write, or of a definition that it uses. */
  private readonly call: string | undefined
  /** If even a plain INSERT goes wrong in a batch or with a volatile function, any other write there is of this kind. */
  private readonly anyWrite: 'in a batch' | 'with the call' | undefined

  /**
   * Pass false for `needsTypes` if the case is not minimal, because its types may then be incidental.
   * Without an effect, only statements of the same kind match, as older known differences expect.
   */
  constructor(plan: Plan, stepIndex: number, needsTypes: boolean, effect?: DataEffect) {
    const steps = plan.steps.slice(0, stepIndex + 1)
    const write = steps.at(-1)
    this.plan = { ...plan, steps }
    const all = needsTypes ? listDistinctiveFeatures(collectCaseFeatures(this.plan)) : []
    this.kind = listWriteKinds(write, effect).at(-1)
    this.effect = effect
    this.features = listNonTypeFeatures(collectCaseFeatures({ ...plan, steps: steps.slice(-1) }))
    this.types = all.filter((one) => one.startsWith('type:'))
    const ownCall = findCall(write)
    const used = write ? listStepIdentifiers(write) : []
    const earlierCall = steps
      .filter((step) => needsTypes || used.includes(findDefinedName(step) ?? ''))
      .map(findCall)
      .findLast(Boolean)
    // Unless reduction has kept it, a volatile function explains only different values.
    const mayMatter = effect === 'changed' || (effect !== undefined && needsTypes)
    this.call = mayMatter ? (ownCall ?? earlierCall) : undefined
    const [only = '', ...more] = this.features
    const isPlain = effect !== undefined && this.kind === 'INSERT' && more.length === 0
    if (isPlain && only === MULTI_STATEMENT && !this.call) this.anyWrite = 'in a batch'
    else if (isPlain && ownCall && this.call && `function:${ownCall}`.startsWith(only))
      this.anyWrite = 'with the call'
  }

  get needs(): ReadonlySet<string> {
    return new Set([...this.features, ...this.types, ...(this.call ? [this.call] : [])])
  }

  /**
   * Whether the write has distinctive features. False for a plain INSERT, which precedes nearly
   * every mismatch.
   */
  get isTelling(): boolean {
    return this.needs.size > 0
  }

  get isCommit(): boolean {
    return this.kind === 'COMMIT'
  }

  /** Reports group wrong data by this name and its effect: `INSERT with random()`, `UPDATE in a batch`. */
  get name(): string {
    const kinds = listWriteKinds(this.plan.steps.at(-1), this.effect)
    return [
      kinds.findLast((kind) => !controlsTransaction(kind)) ?? this.kind,
      this.call && `with ${this.call}`,
      this.features.includes(MULTI_STATEMENT) && 'in a batch',
      this.features.some((one) => one.startsWith('delivery:')) && 'in the extended protocol',
    ]
      .filter(Boolean)
      .join(' ')
  }

  /** Returns the indices of the matching writes up to and including `stepIndex`. */
  allIn(plan: Plan, stepIndex: number): readonly number[] {
    const steps = plan.steps.slice(0, stepIndex + 1)
    const isLike = this.createMatcher(plan)
    const all = steps.flatMap((step, at) => (isLike(step) ? at : []))
    if (all.length === 0 || this.anyWrite || this.types.length === 0) return all
    const features = collectCaseFeatures({ ...plan, steps })
    return this.types.every((one) => features.has(one)) ? all : []
  }

  leftOutOf(plan: Plan): Plan {
    const isLike = this.createMatcher(plan)
    const steps = plan.steps.flatMap((step): readonly Step[] => {
      if (step.kind !== 'statement' || !isLike(step)) return [step]
      // Replace a ROLLBACK with COMMIT. Removing it would leave its transaction open for all later steps.
      const statement = { ...step.statement, sql: 'COMMIT' }
      return listStepStatementKinds(step).join() === 'ROLLBACK' ? [{ ...step, statement }] : []
    })
    return { ...plan, steps }
  }

  private createMatcher(plan: Plan): (step: Step) => boolean {
    const { call, anyWrite } = this
    const calling = new Set(plan.steps.filter((step) => call && findCall(step) === call))
    const defined = new Set([...calling].flatMap((step) => findDefinedName(step) ?? []))
    const usesCall = (step: Step): boolean =>
      calling.has(step) || listStepIdentifiers(step).some((name) => defined.has(name))
    return (step) => {
      if (step.kind !== 'statement' || (call && !usesCall(step))) return false
      if (anyWrite === 'with the call') return !isRead(step.statement.sql)
      const kinds = listWriteKinds(step, this.effect)
      // A server that routes a batch by its first word treats other batches differently.
      const isSameKind = anyWrite
        ? kinds[0] === listStepStatementKinds(this.plan.steps.at(-1))[0]
        : kinds.some((kind) => kind === this.kind)
      if (!isSameKind) return false
      const own = collectCaseFeatures({ ...plan, steps: [step] })
      return this.features.every((one) => own.has(one))
    }
  }
}

/** Returns the name that each step would have as a wrong write with this effect. A query writes only to sequences. */
export function listWriteNames(plan: Plan, effect: DataEffect | undefined): readonly string[] {
  return plan.steps.flatMap((step, at) => {
    const sql = step.kind === 'statement' ? step.statement.sql : ''
    const isQuery = listStatementKinds(sql).join() === 'SELECT' && !/\bnextval\b/i.test(sql)
    return isQuery ? [] : new WriteKind(plan, at, false, effect).name
  })
}

/** Lists what sets the last write of a plan apart from others of its kind. Empty for a plain write. */
export function describeLastWrite(plan: Plan, effect: DataEffect): readonly string[] {
  const isWrite = (step: Step): boolean =>
    listStepStatementKinds(step).some((kind) => kind !== 'SELECT' && !controlsTransaction(kind))
  const write = plan.steps.findLast(isWrite)
  if (!write) return []
  // Ids have the protocol mode and the volatile function already.
  const features = listNonTypeFeatures(collectCaseFeatures({ ...plan, steps: [write] })).filter(
    (one) => !/^(?:delivery|function|statement):/.test(one),
  )
  const creates = listWriteKinds(write, effect).filter((kind) => kind.startsWith('CREATE TABLE'))
  return [...creates, ...features.toSorted()]
}

/** Lists the other objects that a write reads, also through views, macros and the defaults of its table. */
export function listInputs({ steps }: Plan, stepIndex: number): readonly string[] {
  const write = steps[stepIndex]
  if (write?.kind !== 'statement') return []
  const names = new Set(listStepIdentifiers(write))
  const inputs = new Set<string>()
  for (const step of steps.slice(0, stepIndex).reverse()) {
    const defined = findDefinedName(step)
    if (defined === undefined || !names.has(defined)) continue
    inputs.add(defined)
    for (const name of listStepIdentifiers(step)) names.add(name)
  }
  inputs.delete(readTarget(write.statement.sql)?.name ?? '')
  return [...inputs]
}

function findCall(step: Step | undefined): string | undefined {
  if (step?.kind !== 'statement') return undefined
  return volatileCall(step.statement.sql.replaceAll('"', ''))?.toLowerCase()
}

/** The table, view, macro or prepared statement that stores a step's expressions. */
function findDefinedName(step: Step): string | undefined {
  const [first] = listStepEffects(step)
  return /^(?:PREPARE|CREATE |ALTER )/.test(first?.kind ?? '') ? first?.writes[0]?.name : undefined
}

/** A CREATE TABLE that also fills its table is another kind of write. */
function listWriteKinds(step: Step | undefined, effect: DataEffect | undefined): readonly string[] {
  if (step?.kind !== 'statement' || !effect) return listStepStatementKinds(step)
  return splitStatements(step.statement.sql).map(({ text }) => {
    const kind = statementKind(text)
    const isFilled =
      kind === 'CREATE TABLE' &&
      tokenizeWithDepth(text).some(({ word, depth }) => word === 'AS' && depth === 0)
    return isFilled ? 'CREATE TABLE AS' : kind
  })
}

function listStepStatementKinds(step: Step | undefined): readonly string[] {
  if (step?.kind !== 'statement') return []
  return listStatementKinds(step.statement.sql)
}
