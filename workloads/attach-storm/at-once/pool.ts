import { labelSteps, type Plan, SENT_BY_POOL } from '../../../src/building-blocks.js'
import {
  buildHomeSessionStep,
  buildListingPhase,
  buildSessionSpec,
  HOME,
  listNumbersFromOne,
} from './concurrent-storm.js'
import { POOLED_STATEMENTS, poolConnection } from './pool-connection.js'

const CONNECTIONS = 3

/** Builds one case for each statement that the connections of a pool send at the same moment. */
export function buildPoolPlans(): readonly Plan[] {
  return Object.entries(POOLED_STATEMENTS).map(([form, { after }]) => {
    const forms = after === undefined ? [form] : [after, form]
    const names = listNumbersFromOne(CONNECTIONS).map((number) => `p${number}`)
    // A step separates each group of clients from the next.
    const steps = forms.map(() => buildHomeSessionStep('SELECT 1 AS i'))
    const listing = buildListingPhase(steps.length, { kind: { schemas: false, files: false } })
    const pool = forms.flatMap((one, at) =>
      names.map((session) => ({ session, program: poolConnection.name, args: { form: one }, at })),
    )
    const name = `${form} / ${SENT_BY_POOL}`
    return {
      sessions: [
        HOME,
        ...names.map((one) => ({ ...HOME, name: one })),
        ...listing.map(buildSessionSpec),
      ],
      steps: labelSteps(steps, { name, family: 'attached databases', number: 1, isBasic: true }),
      clients: [...pool, ...listing],
      features: [],
    }
  })
}
