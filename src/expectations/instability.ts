import type { Plan } from '../model/plan.js'
import { type CheckLocation, formatCheckId, getAspect, isAnomaly } from './checks/check-result.js'
import type { Expectations } from './expectation.js'

/** The intermittent failures of the recorded server. They can occur in a different case in every run. */
export class Instability {
  private readonly types = new Set<string>()

  add({ clients }: Plan, expectations: Expectations): void {
    for (const expectation of expectations.values()) {
      if (expectation.status === 'unstable' || (clients && isAnomaly(expectation)))
        this.types.add(getType(expectation))
    }
  }

  /** Whether the recorded server also failed this type of check intermittently. */
  includes(check: CheckLocation): boolean {
    return this.types.has(getType(check))
  }
}

function getType(check: CheckLocation): string {
  const name = getAspect(check)
  return isAnomaly(check) ? formatCheckId({ ...check, name }) : name
}
