import type { Program } from '../../../core/client.js'
import { findFaultClient } from '../../../core/fault-step.js'
import type { ClientSpec, Plan } from '../../../core/plan.js'

/** Clients that belong together, by the prefixes of their programs and of their sessions. */
interface Family {
  readonly program: string
  readonly session: string
}

/** The small writes always stay, because they pace the faults. */
const FAMILIES: readonly Family[] = [
  { program: 'ducklake-', session: 'l' },
  { program: 'transactions-', session: 't' },
  { program: 'schema-', session: 'ddl' },
]

/** No other client waits for a certain number of these. */
const INDEPENDENT_WRITERS = ['burst-writer', 'transactions-writer']

/** The rounds of a `failover` case, such as `kill-leader+long`. Empty if it has no series. */
export function listRounds(plan: Plan): readonly string[] {
  return readNames(findFaultClient(plan), 'series') ?? []
}

interface SeriesOptions {
  /** The number of rounds that had begun when the case ended. */
  readonly roundsRun: number
  readonly programs: ReadonlyMap<string, Program> | undefined
  /** Must return false once the budget is spent. */
  readonly stillFails: (candidate: Plan) => Promise<boolean>
}

/** Removes faults from a series, then families of clients, then kinds of statement, and then single writers. */
export async function reduceSeries(
  original: Plan,
  { roundsRun, programs, stillFails }: SeriesOptions,
): Promise<Plan> {
  const faults = findFaultClient(original)?.program
  const rounds = listRounds(original).slice(0, Math.max(roundsRun, 1))
  if (faults === undefined || rounds.length === 0) return original
  const setRounds = (plan: Plan, series: readonly string[]) =>
    setNames(plan, { program: faults, argument: 'series' }, series)
  const search = new SeriesSearch(setRounds(original, rounds), stillFails)
  await search.repeat((plan) =>
    listShorterSeries(listRounds(plan)).map((series) => setRounds(plan, series)),
  )
  for (const family of FAMILIES) await search.attempt(removeFamily(search.plan, family))
  for (const program of new Set(search.plan.clients?.map((one) => one.program))) {
    const { argument, names } = programs?.get(program)?.reducible ?? {}
    if (argument === undefined || !names) continue
    await search.repeat((plan) =>
      listSublists(readNames(listClients(plan, program)[0], argument) ?? names).map((kept) =>
        setNames(plan, { program, argument }, kept),
      ),
    )
  }
  for (const program of INDEPENDENT_WRITERS)
    await search.repeat((plan) => {
      const writers = listClients(plan, program)
      return listSublists(writers).map((kept) => ({
        ...plan,
        clients: plan.clients?.filter((one) => !writers.includes(one) || kept.includes(one)),
      }))
    })
  return search.plan
}

class SeriesSearch {
  private readonly tried: Set<string>

  constructor(
    public plan: Plan,
    private readonly stillFails: SeriesOptions['stillFails'],
  ) {
    this.tried = new Set([JSON.stringify(plan.clients)])
  }

  async attempt(candidate: Plan): Promise<boolean> {
    const key = JSON.stringify(candidate.clients)
    const fails = !this.tried.has(key) && (await this.stillFails(candidate))
    this.tried.add(key)
    if (fails) this.plan = candidate
    return fails
  }

  /** Continues from the first candidate that still fails, until none does. */
  async repeat(listCandidates: (plan: Plan) => readonly Plan[]): Promise<void> {
    for (const candidate of listCandidates(this.plan))
      if (await this.attempt(candidate)) return this.repeat(listCandidates)
  }
}

/** A series ends once the nodes differ or stall, so its last round is the best guess. */
function listShorterSeries(rounds: readonly string[]): readonly (readonly string[])[] {
  const plain = rounds.map((round, at) => rounds.with(at, round.replace(/\+.*/, '')))
  return [rounds.slice(-1), ...listSublists(rounds), ...plain]
}

/** Both halves, and then the list without each item. None of them is empty. */
function listSublists<T>(items: readonly T[]): readonly (readonly T[])[] {
  if (items.length < 2) return []
  const half = Math.ceil(items.length / 2)
  return [items.slice(0, half), items.slice(half), ...items.map((_, at) => items.toSpliced(at, 1))]
}

/** Also removes the family's sessions, with the steps that create its tables. */
function removeFamily(plan: Plan, family: Family): Plan {
  const clients = plan.clients?.filter(({ program }) => !program.startsWith(family.program)) ?? []
  if (clients.length === plan.clients?.length) return plan
  const isKept = (name: string): boolean =>
    !name.startsWith(family.session) || clients.some(({ session }) => session === name)
  const keepSteps = (end?: number) => plan.steps.slice(0, end).filter((one) => isKept(one.session))
  return {
    ...plan,
    sessions: plan.sessions.filter(({ name }) => isKept(name)),
    steps: keepSteps(),
    clients: clients.map((one) => ({ ...one, at: keepSteps(one.at).length })),
  }
}

function listClients({ clients = [] }: Plan, program: string): readonly ClientSpec[] {
  return clients.filter((one) => one.program === program)
}

function readNames(client: ClientSpec | undefined, argument: string): string[] | undefined {
  const text = (client?.args as Record<string, unknown> | undefined)?.[argument]
  return typeof text === 'string' && text !== '' ? text.split(' ') : undefined
}

function setNames(
  plan: Plan,
  { program, argument }: { readonly program: string; readonly argument: string },
  names: readonly string[],
): Plan {
  const set = (client: ClientSpec): ClientSpec =>
    client.program === program
      ? { ...client, args: { ...(client.args as object), [argument]: names.join(' ') } }
      : client
  return { ...plan, clients: plan.clients?.map(set) }
}
