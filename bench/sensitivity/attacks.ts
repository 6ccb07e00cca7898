import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { STREAMED_FROM_BYTES } from '../../src/cases/import/stream/case-stream.js'
import type { EngineResult } from '../../src/lab/engine.js'
import type { BenchCase } from './cases.js'
import { classify, hasRegressed, isMiss, listExplanations, type Result } from './classify.js'
import { type CommandName, type Project, runCommand } from './commands.js'
import type { Effect } from './effects.js'
import { explainInvisible } from './invisible.js'
import { executeSabotaged, type Sabotage } from './sabotage.js'
import { type Arrival, startSabotagingServer } from './server.js'
import { Traffic } from './traffic.js'

/** Which executions of a case a sabotage strikes. */
export type Mode = 'every execution' | 'one execution' | 'one node' | 'streamed'

/** A sabotage with a visible effect. */
export interface Attack {
  readonly target: BenchCase
  readonly sabotage: Sabotage
  /** The results and tables in which plain DuckDB shows it. */
  readonly effects: readonly Effect[]
}

export interface Outcome extends Attack {
  readonly mode: Mode
  readonly command: CommandName
  readonly hasBugs: boolean
  readonly result: Result
  /** The command's output, if it ran with this file alone. */
  readonly printed?: string
  /** Why the command did not fail, in its own words, and for an invisible sabotage, why it could not. */
  readonly explanations?: readonly string[]
}

/** A server, its project and its cases. */
export interface Bench {
  readonly project: Project
  readonly traffic: Traffic
}

const PADDING_LINE = `-- ${'x'.repeat(1020)}\n`

/** Writes the cases to the project's folder, and runs its server while `use` is running. */
export async function withBench<T>(
  { mode, ...project }: Omit<Project, 'url'> & { readonly mode?: Mode },
  cases: readonly BenchCase[],
  use: (bench: Bench) => Promise<T>,
): Promise<T> {
  mkdirSync(join(project.folder, 'cases'), { recursive: true })
  const padding =
    mode === 'streamed' ? PADDING_LINE.repeat(STREAMED_FROM_BYTES / PADDING_LINE.length) : ''
  for (const { file, text } of cases) writeFileSync(join(project.folder, file), text + padding)
  const traffic = new Traffic()
  const isCluster = mode === 'one node'
  const intercept = (arrival: Arrival): Promise<EngineResult> => {
    const { schema, sql, isReplicated } = arrival
    const sabotage = schema && isReplicated === isCluster && traffic.observe(schema, sql)
    return sabotage ? executeSabotaged(sabotage, arrival) : arrival.execute()
  }
  const server = await startSabotagingServer({
    hasBugs: project.hasBugs,
    nodes: isCluster ? 2 : 1,
    intercept,
  })
  try {
    return await use({ project: { ...project, url: server.url }, traffic })
  } finally {
    await server.close()
  }
}

/**
 * `check` gets all files at once, each with its sabotage, because it has a verdict for each. A file without a
 * regression runs again alone, as every file of `replay` does, so that the exit code belongs to its sabotage.
 */
export async function runAttacks(
  attacks: readonly Attack[],
  { project, traffic }: Bench,
  command: CommandName,
  mode: Mode = 'every execution',
): Promise<readonly Outcome[]> {
  const runEach = async (some: readonly Attack[]): Promise<readonly Outcome[]> => {
    const outcomes: Outcome[] = []
    for (const one of some)
      outcomes.push(...(await runAttacks([one], { project, traffic }, command, mode)))
    return outcomes
  }
  if (attacks.length === 0 || (attacks.length > 1 && command === 'replay')) return runEach(attacks)
  traffic.reset(
    attacks.map(({ target, sabotage }) => [target, sabotage]),
    mode === 'one execution',
  )
  const run = await runCommand(
    project,
    command,
    attacks.map(({ target }) => target.file),
  )
  const facts = { command, mode, hasBugs: project.hasBugs }
  const [only] = attacks
  if (only && attacks.length === 1) {
    if (!traffic.wasHit(only.target)) return []
    const result = await classify(only, run, project.folder)
    const outcome = { ...only, ...facts, result, printed: run.printed }
    if (result === 'failed') return [outcome]
    // Nodes must agree even on a random value.
    const because = mode !== 'one node' && isMiss(outcome) && (await explainInvisible(outcome))
    const explanations = [...(because ? [because] : []), ...listExplanations(only, run)]
    return [{ ...outcome, explanations, result: because ? 'invisible' : result }]
  }
  const failed = attacks.filter(({ target }) => traffic.wasHit(target) && hasRegressed(target, run))
  return [
    ...failed.map((one): Outcome => ({ ...one, ...facts, result: 'failed' })),
    ...(await runEach(attacks.filter((one) => !failed.includes(one)))),
  ]
}
