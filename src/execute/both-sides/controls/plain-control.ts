import { firstLine } from '../../../core/clip.js'
import type { Evidence } from '../../../core/history.js'
import { isSuccess } from '../../../core/outcome.js'
import { planOfSessions, statementAt } from '../../../core/plan.js'
import type { Target } from '../../../core/target.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { type Execution, executePlan } from '../../execute.js'

const CREATE = 'CREATE TABLE ${schema}.control (c INTEGER)'
const INSERT = 'INSERT INTO ${schema}.control VALUES (1)'
const SELECT = 'SELECT 1'

/** A server that occasionally fails a statement is not broken. */
const ATTEMPTS = 2

/** Sends plain statements of the kinds that a server has executed before, to show that it still works. */
export class PlainControl {
  private readonly untried = new Map(
    [CREATE, INSERT, SELECT].map((sql) => [statementKind(sql), sql]),
  )
  private readonly worked = new Set<string>()

  learn({ plan, subject }: Evidence): void {
    for (const { stepIndex, outcomes } of subject.records) {
      if (this.untried.size === 0) return
      const sent = statementAt(plan, stepIndex)
      if (sent?.delivery !== 'simple' || !isSuccess(outcomes.at(-1))) continue
      const kind = statementKind(sent.sql)
      const sql = this.untried.get(kind)
      if (sql) this.worked.add(sql)
      this.untried.delete(kind)
    }
  }

  /** Returns the statement that keeps failing, with its error. Throws TargetLost and Interrupted. */
  async findFailure(target: Target, prepare: () => Execution): Promise<string | undefined> {
    const texts = (this.worked.has(CREATE) ? [SELECT, CREATE, INSERT] : [SELECT]).filter((sql) =>
      this.worked.has(sql),
    )
    const plan = planOfSessions(texts.map((sql) => ['a', sql]))
    let failure: string | undefined
    for (let left = texts.length > 0 ? ATTEMPTS : 0; left > 0; left -= 1) {
      const { records } = await executePlan(plan, target, prepare())
      ;[failure] = records.flatMap(({ stepIndex, outcomes: [outcome] }) => {
        if (outcome?.kind !== 'error' && outcome?.kind !== 'unknown') return []
        const reason = outcome.kind === 'error' ? firstLine(outcome.message) : outcome.detail
        return `${texts[stepIndex]?.replace('${schema}.', '')} (${reason})`
      })
      if (failure === undefined) break
    }
    return failure
  }
}
