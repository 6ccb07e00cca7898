import pg from 'pg'
import type { Answer, ServerBug, Step } from './bug.js'
import { withServer } from './server.js'

type Reply = string | pg.DatabaseError

/** Throws unless node-postgres gets the example's wrong answer with the bug, and only then. */
export async function verifyBug(bug: ServerBug): Promise<void> {
  const { name, example } = bug
  const healthy = await runExample(bug, undefined)
  const buggy = await runExample(bug, bug)
  if (!matches(healthy.trigger, example.right))
    throw new Error(`the example of ${name} gives "${healthy.trigger}" on the healthy server`)
  if (!matches(buggy.trigger, example.wrong) || matches(buggy.trigger, example.right))
    throw new Error(`the example of ${name} gives "${buggy.trigger}" with the bug`)
  if (buggy.actCount === 0) throw new Error(`${name} does not count that it acted`)
  if (typeof healthy.nearMiss !== 'string' || buggy.nearMiss !== healthy.nearMiss)
    throw new Error(`the near miss of ${name} gives "${buggy.nearMiss}" with the bug`)
}

function matches(reply: Reply, answer: Answer): boolean {
  if (typeof answer === 'string') return reply === answer
  return typeof reply !== 'string' && answer.test(reply.message)
}

function runExample(
  { example }: ServerBug,
  bug: ServerBug | undefined,
): Promise<{ nearMiss: Reply; trigger: Reply; actCount: number }> {
  return withServer(bug, async ({ url, countActs }) => {
    const [main, other] = [new pg.Client(url), new pg.Client(url)]
    const run = (step: Step): Promise<string> =>
      query(typeof step === 'object' && step.isOnOtherConnection ? other : main, step)
    try {
      await Promise.all([main.connect(), other.connect()])
      for (const step of example.setup) await run(step)
      const nearMiss = await run(example.nearMiss).catch(keepDatabaseError)
      const trigger = await run(example.trigger).catch(keepDatabaseError)
      return { nearMiss, trigger, actCount: countActs() }
    } finally {
      await Promise.all([main.end(), other.end()])
    }
  })
}

async function query(client: pg.Client, step: Step): Promise<string> {
  const config =
    typeof step === 'string'
      ? { text: step }
      : { text: step.sql, values: [...(step.values ?? [])], queryMode: 'extended' }
  // node-postgres reads both the OIDs of the parameters and the parsers of the results from `types`.
  const oids = typeof step === 'string' ? [] : [...(step.oids ?? [])]
  const types = Object.assign(oids, { getTypeParser: () => String })
  const { rows } = await client.query({ ...config, types, rowMode: 'array' })
  return rows.map((row) => row.map((cell) => cell ?? 'NULL').join()).join('; ')
}

function keepDatabaseError(error: unknown): pg.DatabaseError {
  if (error instanceof pg.DatabaseError) return error
  throw error
}
