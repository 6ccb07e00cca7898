import { ERROR_CLASSES } from '../core/error-class.js'
import { mapStatements, type Plan } from '../core/plan.js'
import type { Statement } from '../core/statement.js'

const SUCCESS = '(?:\\d+ rows?(?: changed)?|done)'
const ALL_DONE = new RegExp(`^${SUCCESS}(?:; ${SUCCESS})*$`)
const ENDS_IN_ERROR = new RegExp(`^(?:${SUCCESS}; )*error ([a-z-]+)\\b`)

/**
 * Adds the reference's outcome to each statement as `@expect`, so that a corpus run detects a case
 * that no longer tests anything.
 */
export function addExpectations(plan: Plan, answers: readonly (string | undefined)[]): Plan {
  return mapStatements(plan, (one, index) => {
    // A statement with a cancel request may end before the request arrives, so its result is not predictable.
    if (one.expect !== undefined || one.wire?.cancelAfterMs !== undefined) return undefined
    const expect = parseExpectation(answers[index] ?? '')
    return expect && { ...one, expect }
  })
}

function parseExpectation(answer: string): Statement['expect'] {
  if (ALL_DONE.test(answer)) return 'ok'
  const errorClass = ENDS_IN_ERROR.exec(answer)?.[1]
  return ERROR_CLASSES.find((known) => known === errorClass)
}
