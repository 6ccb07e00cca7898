import type { Plan } from '../core/plan.js'
import type { Statement } from '../core/statement.js'
import type { Limits, ResponseWait } from '../core/target.js'
import type { TrialSettings } from '../execute/both-sides/trial-settings.js'
import { changesSharedState, findExclusiveAccessReason } from './exclusive-access.js'

/** Each waiting case keeps its sessions open, and a small server has few connections. */
const WAITING_MAX = 3
/** A case that waits for its nodes has usually closed its sessions. */
const LAGGING_MAX = 6

type AwaitResponse = NonNullable<Limits['awaitResponse']>

/** Returned instead of a case's result while the case waits for a response. */
export const WAITING = Symbol('waiting')

interface WaitingCase {
  readonly waitsFor: 'response' | 'nodes'
  isAnswered: boolean
  readonly resume: () => Promise<void>
}

interface CaseWork<T> {
  readonly plan: Plan
  readonly execute: (waits: Pick<TrialSettings, 'awaitResponse' | 'waitAside'>) => Promise<T>

  /** Called each time that the case is set aside, and each time before it continues. */
  readonly onWait?: () => void
  readonly onResume: () => void
  /** Receives the result if the case had to wait. */
  readonly finish: (result: T) => Promise<void>
}

/**
 * Sets a case aside while one of its statements takes far longer than the others, or while its nodes get
 * time to agree. Only that statement stays in flight: the case continues when `resume` is called, while no other case runs.
 */
export class WaitingCases {
  private readonly waiting: WaitingCase[] = []

  constructor(private readonly getUsualLimitMs: (statement: Statement) => number) {}

  get waitsForNodes(): boolean {
    return this.count('nodes') > 0
  }

  /** Resolves when the case has ended, or has been set aside. */
  start<T>(work: CaseWork<T>): Promise<T | typeof WAITING> {
    let leave: (value: typeof WAITING) => void = () => undefined
    const advance = (): Promise<T | typeof WAITING> =>
      new Promise((resolve, reject) => {
        leave = resolve
        result.then(resolve, reject)
      })
    const setAside = (
      response: Promise<unknown>,
      waitsFor: WaitingCase['waitsFor'],
    ): Promise<void> =>
      new Promise((proceed) => {
        const resume = async (): Promise<void> => {
          work.onResume()
          const next = advance()
          proceed()
          const done = await next
          if (done !== WAITING) await work.finish(done)
        }
        const waiting = { waitsFor, isAnswered: false, resume }
        const markAnswered = (): void => {
          waiting.isAnswered = true
        }
        response.then(markAnswered, markAnswered)
        this.waiting.push(waiting)
        work.onWait?.()
        leave(WAITING)
      })
    const awaitResponse: AwaitResponse = async (response, wait) => {
      const isOverdue = await this.isOverdue(response, wait)

      if (isOverdue && this.count('response') < WAITING_MAX && mayWait(work.plan, wait.statement))
        await setAside(response, 'response')
      return response
    }
    const waitAside = async (over: Promise<void>): Promise<void> => {
      const { plan } = work
      const isAlone = plan.clients || changesSharedState(plan)
      if (!isAlone && this.count('nodes') < LAGGING_MAX) await setAside(over, 'nodes')
      await over
    }
    const result = work.execute({ awaitResponse, waitAside })
    return advance()
  }

  /** Continues the cases whose statement has ended. */
  async resumeAnswered(): Promise<void> {
    for (;;) {
      const at = this.waiting.findIndex(({ isAnswered }) => isAnswered)
      if (at < 0) return
      await this.waiting.splice(at, 1)[0]?.resume()
    }
  }

  /** Waits for every case. If one throws, the others still end, so that they clean up. */
  async resumeAll(): Promise<void> {
    const next = this.waiting.shift()
    await next?.resume().finally(() => this.resumeAll())
  }

  private count(waitsFor: WaitingCase['waitsFor']): number {
    return this.waiting.filter((one) => one.waitsFor === waitsFor).length
  }

  private async isOverdue(
    response: Promise<unknown>,
    { statement, isServing }: ResponseWait,
  ): Promise<boolean> {
    const answered = response.then(() => false)
    let timer: NodeJS.Timeout | undefined
    const late = new Promise<boolean>((resolve) => {
      timer = setTimeout(resolve, this.getUsualLimitMs(statement), true)
    })
    const isLate = await Promise.race([answered, late]).finally(() => clearTimeout(timer))
    // Other cases would only be blamed for a server that is frozen as a whole.
    return isLate && Promise.race([answered, isServing()])
  }
}

/** Clients and faults depend on timing, and DuckDB can crash if a database is detached while its catalog is read. */
function mayWait(plan: Plan, statement: Statement): boolean {
  const steps = [{ kind: 'statement', session: '', statement } as const]
  return (
    !plan.clients &&
    plan.steps.every(({ kind }) => kind !== 'fault') &&
    findExclusiveAccessReason({ ...plan, steps }) === undefined
  )
}
