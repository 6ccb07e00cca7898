import { mapStatements, type Plan, type Step } from '../../../core/plan.js'
import type { Refusals } from '../../../runner/refusals/refusals.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { sliceCase } from './slice-case.js'

const SUFFIX = ' as simple queries'

/** A recording sends simple queries in place of a form that fails, such as a batch. This keeps that form in the suite. */
export class PlannedForms {
  /** One example of each reason and kind of statement is enough. */
  private readonly kept = new Set<string>()

  constructor(private readonly refusals: Refusals | undefined) {}

  /** Renames the combinations that no longer test what their names say. */
  nameWorkarounds(sent: Plan): Plan {
    const changed = new Set(
      sent.steps.flatMap((step) => {
        const planned = this.refusals?.findPlannedForm(step)?.step
        const isOwnForm = planned?.kind === 'statement' && !planned.statement.varied
        return (isOwnForm && planned.statement.combination?.number) || []
      }),
    )
    if (changed.size === 0) return sent
    return mapStatements(sent, ({ combination: label, ...one }) =>
      label && changed.has(label.number)
        ? {
            ...one,
            combination: { ...label, name: label.name + SUFFIX, family: label.family + SUFFIX },
          }
        : undefined,
    )
  }

  /** Returns a case with the planned forms that the suite lacks so far, and with their tables. */
  restore(sent: Plan): Plan | undefined {
    if (sent.clients) return undefined
    const wanted = new Set<Step>()
    const steps = sent.steps.flatMap((step, at) => {
      const planned = this.refusals?.findPlannedForm(step)
      if (planned?.step.kind !== 'statement') return step
      if (this.refusals?.findPlannedForm(sent.steps[at - 1]) === planned) return []
      const { sql, varied } = planned.step.statement
      const kinds = new Set(splitStatements(sql).map(({ text }) => statementKind(text)))
      const key = [planned.because, ...(varied ? [] : kinds)].join()
      if (!this.kept.has(key)) wanted.add(planned.step)
      this.kept.add(key)
      return planned.step
    })
    return wanted.size > 0 ? sliceCase({ ...sent, steps }, wanted) : undefined
  }
}
