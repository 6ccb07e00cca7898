import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises'
import pg from 'pg'
import { type Cluster, withCluster } from './cluster.js'
import {
  type ExampleBackground,
  type ExampleFault,
  type ExampleStep,
  type Mistake,
  needsFault,
} from './mistake.js'
import { HOST } from './node.js'

const FEATURE_NOT_SUPPORTED = '0A000'
const CANNOT_CONNECT_NOW = '57P03'
/** How long an example waits for a background statement before it continues. */
const BACKGROUND_MS = 500

type Example = Pick<Mistake, 'example' | 'rowCount'>

/** Throws unless the example makes the nodes diverge with the mistake and its faults, and only then. */
export async function verifyMistake(mistake: Mistake): Promise<void> {
  const { name, example } = mistake
  const hasFaults = needsFault(mistake)
  const run = (cluster: Cluster) => diverges(cluster, mistake)
  if (await withCluster({ mistake: undefined, hasFaults }, run))
    throw new Error(`the example of ${name} makes the healthy cluster diverge`)
  if (!(await withCluster({ mistake, hasFaults }, run)))
    throw new Error(`the example of ${name} does not make the nodes diverge`)
  if (!hasFaults) return
  const queries = example.map((steps) => steps.filter((step) => !isFault(step)))
  const faultless = { ...mistake, example: queries }
  if (await withCluster({ mistake, hasFaults }, (cluster) => diverges(cluster, faultless)))
    throw new Error(`the example of ${name} makes the nodes diverge without its faults`)
}

/** Whether the nodes disagree on table `t`, it has another number of rows than expected, or a node is offline. */
async function diverges(cluster: Cluster, { example, rowCount }: Example): Promise<boolean> {
  const ports = cluster.nodes.map(({ port }) => port)
  for (const steps of example)
    await withClient(ports[0] ?? 0, (client) => runSteps(cluster, client, steps))
  const contents = new Set<string>()
  let isMiscounted = false
  let isOffline = false
  for (const port of ports)
    await withClient(port, async (client) => {
      await client.query("SET TimeZone = 'UTC'")
      const { rows } = await client.query('SELECT t::VARCHAR FROM t ORDER BY ALL')
      contents.add(JSON.stringify(rows))
      isMiscounted ||= rowCount !== undefined && rows.length !== rowCount
    }).catch((error: unknown) => {
      if (!(error instanceof pg.DatabaseError && error.code === CANNOT_CONNECT_NOW)) throw error
      isOffline = true
    })
  return contents.size > 1 || isMiscounted || isOffline
}

async function runSteps(
  cluster: Cluster,
  client: pg.Client,
  steps: readonly ExampleStep[],
): Promise<void> {
  const others = new Map<ExampleStep, pg.Client>()
  // A paused node accepts no connection, so these are opened first.
  for (const step of steps.filter(isBackground))
    others.set(step, await connect(cluster.getNode(step.node).port))
  const answers: Promise<unknown>[] = []
  for (const step of steps)
    if (isFault(step)) {
      const done = cluster.inject(step.fault, step.node)
      answers.push(done)
      if (!step.overlaps) await done
      else while (!cluster.getNode(step.node).store) await Promise.race([done, nextTurn()])
    } else if (isBackground(step)) {
      // A fault may drop the connection.
      const answer = Promise.allSettled([others.get(step)?.query(step.background)])
      answers.push(answer)
      await (step.isAwaited ? answer : Promise.race([answer, pause(BACKGROUND_MS)]))
    } else await client.query(step).catch(ignoreRefusal)
  await Promise.all(answers)
  for (const other of others.values()) await other.end()
}

function isFault(step: ExampleStep): step is ExampleFault {
  return typeof step === 'object' && 'fault' in step
}

function isBackground(step: ExampleStep): step is ExampleBackground {
  return typeof step === 'object' && 'background' in step
}

/** The healthy cluster refuses what it cannot replicate. */
function ignoreRefusal(error: unknown): void {
  if (!(error instanceof pg.DatabaseError && error.code === FEATURE_NOT_SUPPORTED)) throw error
}

async function withClient(port: number, use: (client: pg.Client) => Promise<void>): Promise<void> {
  const client = await connect(port)
  await use(client).finally(() => client.end())
}

async function connect(port: number): Promise<pg.Client> {
  const client = new pg.Client({ host: HOST, port, user: 'bench', database: 'memory', ssl: false })
  // A connection that a fault drops fails its next query.
  client.on('error', () => undefined)
  await client.connect()
  return client
}
