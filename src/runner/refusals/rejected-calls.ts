import { findCatalogRejection, parseCatalogQuery } from '../../core/catalog-query.js'
import { type Evidence, statusBefore } from '../../core/history.js'
import { isNotSent } from '../../core/outcome.js'
import { type Plan, statementAt } from '../../core/plan.js'

/** The client commands, such as `psql \d`, of which the server has answered no query. The first case reports them. */
export class RejectedCalls {
  private readonly rejected = new Set<string>()
  private readonly answered = new Set<string>()

  learn(evidence: Evidence): void {
    for (const at of evidence.subject.records.keys()) {
      const query = parseCatalogQuery(statementAt(evidence.plan, at))
      if (!query || statusBefore(evidence.subject, at) === 'E') continue
      const error = findCatalogRejection(evidence, at)
      if (!error) this.answered.add(query.call)
      else if (!isNotSent(error)) this.rejected.add(query.call)
    }
  }

  removeFrom(plan: Plan): Plan {
    if (this.rejected.size === 0 || plan.clients) return plan
    const steps = plan.steps.filter((_, at) => {
      const { call = '' } = parseCatalogQuery(statementAt(plan, at)) ?? {}
      return !this.rejected.has(call) || this.answered.has(call)
    })
    return steps.length < plan.steps.length ? { ...plan, steps } : plan
  }
}
