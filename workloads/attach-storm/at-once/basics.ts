import {
  type ClientSpec,
  labelSteps,
  type NodeChoice,
  type Plan,
  SENT_BY_POOL,
} from '../../../src/building-blocks.js'
import {
  buildHomeSessionStep,
  buildListingPhase,
  buildSessionSpec,
  HOME,
  listNumbersFromOne,
} from './concurrent-storm.js'
import { ddlClient } from './ddl-client.js'
import { POOLED_STATEMENTS, poolConnection } from './pool-connection.js'

const CONNECTIONS = 3
/** The clients take the nodes in turn, so each node of a cluster of three gets two. */
const DDL_CLIENTS = 6

/** Builds the basics that have concurrent clients. */
export function buildConcurrentBasics(): readonly Plan[] {
  return [...buildPoolPlans(), buildOverlappingDdlPlan()]
}

/** Builds one case for each statement that the connections of a pool send at the same moment. */
function buildPoolPlans(): readonly Plan[] {
  return Object.entries(POOLED_STATEMENTS).map(([form, { after }]) => {
    const forms = after === undefined ? [form] : [after, form]
    const clients = forms.flatMap((one, at) =>
      listNumbersFromOne(CONNECTIONS).map((number) => ({
        session: `p${number}`,
        program: poolConnection.name,
        args: { form: one },
        at,
      })),
    )
    return buildBasic(`${form} / ${SENT_BY_POOL}`, clients, HOME.node)
  })
}

function buildOverlappingDdlPlan(): Plan {
  const clients = listNumbersFromOne(DDL_CLIENTS).map((number) => ({
    session: `p${number}`,
    program: ddlClient.name,
    args: { number },
    at: 0,
  }))
  return buildBasic('ATTACH and DDL / overlapping through all nodes', clients, 'writer')
}

/** Runs the groups of clients in turn, and then lists the databases on every node. */
function buildBasic(name: string, clients: readonly ClientSpec[], node: NodeChoice): Plan {
  // A step separates each group of clients from the next.
  const steps = [...new Set(clients.map(({ at }) => at))].map(() =>
    buildHomeSessionStep('SELECT 1 AS i'),
  )
  const listing = buildListingPhase(steps.length, { kind: { schemas: false, files: false } })
  const names = new Set(clients.map(({ session }) => session))
  return {
    sessions: [
      HOME,
      ...[...names].map((one) => ({ name: one, node })),
      ...listing.map(buildSessionSpec),
    ],
    steps: labelSteps(steps, { name, family: 'attached databases', number: 1, isBasic: true }),
    clients: [...clients, ...listing],
    features: [],
  }
}
