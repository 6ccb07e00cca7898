import * as fc from 'fast-check'
import type { ClientSpec, Plan, WorkloadContext } from '../../../src/building-blocks.js'
import { ducklakeWriters } from '../../ducklake-writers/ducklake-writers.js'
import { transactions } from '../../transactions/transactions.js'
import { writeBursts } from '../../write-bursts/write-bursts.js'
import { listSupportedNames } from './combination-runs.js'
import { schemaWriter } from './schema-writer.js'

/** One for each protocol mode. */
const BURST_WRITERS = 4
/** Only decides the number of lists. The writers continue until the series ends. */
const TRANSACTIONS = 2_000

/** The reference replays every DuckLake statement afterward, and long tables make each read slow. */
const PACING: Readonly<Record<string, object>> = {
  'ducklake-writer': { thinkMs: 6_000, reads: 0 },
  'ducklake-watcher': { waitMs: 2_000, reads: 0 },
  'burst-watcher': { waitMs: 1_000 },
  'transactions-reader': { waitMs: 1_000 },
}

/** Generates a plan in which small writes, transactions, DuckLake commits and schema changes share one database. */
export function generateSeriesClients(
  context: WorkloadContext,
  { hasLake }: { readonly hasLake: boolean },
): fc.Arbitrary<Plan> {
  return fc
    .tuple(
      ducklakeWriters.plan({ ...context, clients: { writers: 2, commits: 2 } }),
      writeBursts.plan({
        ...context,
        clients: {
          ...context.clients,
          writers: context.clients?.writers ?? BURST_WRITERS,
          commits: undefined,
        },
      }),
      transactions.plan({ ...context, clients: { writers: 3, commits: TRANSACTIONS } }),
    )
    .map(([lake, bursts, lists]) => {
      const plan = mergePlans([
        bursts,
        prefixSessions(lists, 't'),
        ...(hasLake ? [prefixSessions(lake, 'l')] : []),
      ])
      const args = { scripts: listSupportedNames(context.supports).join(' ') }
      const ddl = { session: 'ddl', program: schemaWriter.name, args, at: findStart(plan) }
      return {
        ...plan,
        sessions: [...plan.sessions, { name: ddl.session, node: 'writer' }],
        clients: [ddl, ...(plan.clients ?? []).map(applyPacing)],
      }
    })
}

function applyPacing(client: ClientSpec): ClientSpec {
  return { ...client, args: { ...(client.args as object), ...PACING[client.program] } }
}

function prefixSessions({ sessions, steps, clients, features }: Plan, prefix: string): Plan {
  return {
    sessions: sessions.map((one) => ({ ...one, name: prefix + one.name })),
    steps: steps.map((one) => ({ ...one, session: prefix + one.session })),
    clients: clients?.map((one) => ({ ...one, session: prefix + one.session })),
    features,
  }
}

function findStart({ clients }: Plan): number {
  return clients?.[0]?.at ?? 0
}

/** Each plan has setup steps, writers, further steps and final readers, in that order. */
function mergePlans(plans: readonly Plan[]): Plan {
  const setup = plans.flatMap((plan) => plan.steps.slice(0, findStart(plan)))
  const steps = [...setup, ...plans.flatMap((plan) => plan.steps.slice(findStart(plan)))]
  const clients = plans.flatMap(
    (plan) =>
      plan.clients?.map((one) => ({
        ...one,
        at: one.at === findStart(plan) ? setup.length : steps.length,
      })) ?? [],
  )
  return {
    sessions: plans.flatMap(({ sessions }) => sessions),
    steps,
    clients: clients.sort((a, b) => a.at - b.at),
    features: [],
  }
}
