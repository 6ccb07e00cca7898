import { buildGap, type Gap, type GapReason } from '../core/gap.js'
import type { Evidence, History } from '../core/history.js'
import { statementAt } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import { getObjectName, type StateContents } from '../core/state.js'
import { listStatementKinds } from '../sql/statement-kind.js'
import { AffectedObjects } from './affected-objects.js'
import { compareNodes, compareWithReference } from './state-mismatch.js'

/** Where something went wrong that is no bug of the subject. */
export interface ExcuseOrigin {
  /** The steps that may have had another effect on each side. */
  readonly steps?: readonly number[]
  /** The unqualified names of objects that may have differed at any time. */
  readonly objects?: readonly string[]
  readonly isEverything?: boolean
}

/** These change objects that they do not name. */
const REACHES_FURTHER = /^(?:EXECUTE|(?:CREATE|DROP|ALTER) SCHEMA)$/

/** The steps and objects that a problem can have affected. It excuses a difference in nothing else. */
export class Excuse {
  private readonly affected: AffectedObjects
  private readonly steps = new Set<number>()

  constructor(
    evidence: Evidence,
    profile: Profile,
    { steps = [], objects = [], isEverything = false }: ExcuseOrigin,
  ) {
    const { plan } = evidence
    const affected = new AffectedObjects(plan, profile)
    this.affected = affected
    affected.isEverything = isEverything
    for (const name of objects) affected.addObject(name, 0)
    const origins = new Set(steps)
    for (const at of plan.steps.keys()) {
      const sql = statementAt(plan, at)?.sql ?? ''
      const kinds = listStatementKinds(sql)
      const mayRead = kinds.includes('EXECUTE') && affected.names.length > 0
      if (
        !affected.isEverything &&
        !origins.has(at) &&
        !mayRead &&
        affected.causeOf(at) === undefined
      )
        continue
      this.steps.add(at)
      if (!affected.isEverything) affected.add(evidence, at, at)
      if (kinds.some((kind) => REACHES_FURTHER.test(kind))) affected.isEverything = true
    }
  }

  get isEverything(): boolean {
    return this.affected.isEverything
  }

  get names(): readonly string[] {
    return this.affected.names
  }

  coversStep(stepIndex: number): boolean {
    return this.steps.has(stepIndex)
  }

  /** `key` is a name, or the key of an object in a state. */
  coversObject(key: string): boolean {
    return this.isEverything || this.affected.has(getObjectName(key))
  }

  /** Returns the evidence without the excused objects. */
  hideObjects(evidence: Evidence): Evidence {
    return hideObjects(evidence, (key) => this.coversObject(key))
  }

  /** One gap for each excused object that differs. */
  listGaps(evidence: Evidence, reason: GapReason, because: string): readonly Gap[] {
    const keys = [compareWithReference(evidence), ...compareNodes(evidence)].flatMap(
      (one) => one?.keys ?? [],
    )
    return [...new Set(keys)]
      .filter((key) => this.coversObject(key))
      .map((key) => buildGap(reason, 'statement', key, because))
  }
}

/** Returns the evidence without these objects in its states. */
export function hideObjects(evidence: Evidence, isHidden: (key: string) => boolean): Evidence {
  const omit = ({ objects }: StateContents) => ({
    objects: new Map([...objects].filter(([key]) => !isHidden(key))),
  })
  const hide = (history: History): History => ({
    ...history,
    state: history.state.map((one) => ({
      ...one,
      ...(one.kind === 'state' && omit(one)),
      ...(one.replica && { replica: { ...one.replica, ...omit(one.replica) } }),
    })),
  })
  return { ...evidence, reference: hide(evidence.reference), subject: hide(evidence.subject) }
}
