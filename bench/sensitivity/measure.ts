import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { STREAMED_FROM_BYTES } from '../../src/cases/import/stream/case-stream.js'
import { groupBy } from '../../src/core/group-by.js'
import { type Dice, diceOf } from '../../src/generate/dice.js'
import { caseSeed } from '../../src/generate/seed.js'
import type { EngineResult } from '../../src/lab/engine.js'
import { APPLICATION, type BenchCase, drawCase } from './cases.js'
import { classify, hasFailedFor, type Result } from './classify.js'
import { type CommandName, type Project, recordSuite, runCommand } from './commands.js'
import { type Effect, listDifferences } from './effects.js'
import { findEffects, type PlainRun, runPlain } from './plain-duckdb.js'
import { canSabotage, executeSabotaged, SABOTAGE_KINDS, type Sabotage } from './sabotage.js'
import { type Arrival, startSabotagingServer } from './server.js'
import { Traffic } from './traffic.js'

/** How a sabotage is applied, and how many effective ones each case gets. `replay` confirms every finding, which is expensive. */
export const SERIES = [
  { mode: 'every execution', command: 'replay', rounds: 1 },
  { mode: 'every execution', command: 'check', rounds: 7 },
  { mode: 'one execution', command: 'replay', rounds: 1 },
  { mode: 'one execution', command: 'check', rounds: 6 },
  { mode: 'one node', command: 'replay', rounds: 1 },
  { mode: 'one node', command: 'check', rounds: 4 },
  { mode: 'streamed', command: 'replay', rounds: 2 },
] as const

type Mode = (typeof SERIES)[number]['mode']

export interface MeasureOptions {
  readonly cli: string
  /** An empty folder for the cases, suites and reports. */
  readonly folder: string
  readonly seed: number
  readonly cases: number
  /** Limits the rounds of each series. */
  readonly roundsMax?: number
  readonly onProgress?: (text: string) => void
  /** Called for each sabotage after which the command did not exit 1. */
  readonly onPass?: (outcome: Outcome) => void
}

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
}

export interface Measurement {
  readonly outcomes: Outcome[]
  /** Drawn sabotages that had no visible effect. */
  ineffective: number
  /** Cases that a command does not pass even without a sabotage. They are left out. */
  readonly failingControls: string[]
  /** The statements of all cases, once for each command, and those that the server could not recognize. */
  statements: number
  unrecognized: number
}

/** A server, its project and its cases. */
export interface Bench {
  readonly project: Project
  readonly traffic: Traffic
}

interface Subject {
  readonly target: BenchCase
  readonly honest: PlainRun
  readonly hasBugs: boolean
}

/** Most statements that can suffer a sabotage show it, so this many failures mean that the case has none. */
const DRAWS_MAX = 6
const KIND_DRAWS_MAX = 8

export async function measure(options: MeasureOptions): Promise<Measurement> {
  const total: Measurement = {
    outcomes: [],
    ineffective: 0,
    failingControls: [],
    statements: 0,
    unrecognized: 0,
  }
  const subjects: Subject[] = []
  for (let index = 0; index < options.cases; index += 1)
    subjects.push(await chooseServer(drawCase(BigInt(options.seed), index)))
  const healthy: Subject[] = []
  for (const { target } of subjects)
    healthy.push({ target, hasBugs: false, honest: await runPlain(target, { hasBugs: false }) })
  const single: readonly Mode[] = ['every execution', 'one execution']
  const groups: readonly (readonly [string, readonly Subject[], readonly Mode[]])[] = [
    ['buggy', subjects.filter(({ hasBugs }) => hasBugs), single],
    ['healthy', subjects.filter(({ hasBugs }) => !hasBugs), single],
    ['cluster', healthy, ['one node']],
    // Case files are never streamed.
    ['streamed', healthy.filter(({ target }) => target.source === APPLICATION), ['streamed']],
  ]
  for (const [name, group, modes] of groups.filter(([, some]) => some.length > 0)) {
    const project = {
      cli: options.cli,
      folder: join(options.folder, name),
      hasBugs: name === 'buggy',
      mode: modes[0],
    }
    await withBench(
      project,
      group.map(({ target }) => target),
      async (bench) => {
        if (name !== 'streamed') await recordSuite(bench.project)
        for (const series of SERIES.filter(({ mode }) => modes.includes(mode)))
          await measureCommand(group, { ...options, ...series, bench, total })
      },
    )
  }
  return total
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

/** A case runs on the buggy server if one of its bugs shows in that case, and otherwise on the healthy one. */
async function chooseServer(target: BenchCase): Promise<Subject> {
  const healthy = { target, hasBugs: false, honest: await runPlain(target, { hasBugs: false }) }
  const honest = await runPlain(target, { hasBugs: true })
  return listDifferences(healthy.honest.visible, honest.visible).length > 0
    ? { target, hasBugs: true, honest }
    : healthy
}

interface CommandOptions extends MeasureOptions {
  readonly bench: Bench
  readonly mode: Mode
  readonly rounds: number
  readonly command: CommandName
  readonly total: Measurement
}

async function measureCommand(
  subjects: readonly Subject[],
  options: CommandOptions,
): Promise<void> {
  const { bench, command, total, seed, mode } = options
  const rounds = Math.min(options.rounds, options.roundsMax ?? Infinity)
  const recognized = await runControl(subjects, options)
  for (let round = 0; round < rounds; round += 1) {
    const server = bench.project.hasBugs ? 'buggy' : 'healthy'
    options.onProgress?.(
      `${command} on the ${server} server, ${mode}: round ${round + 1} of ${rounds}`,
    )
    const attacks: Attack[] = []
    for (const [subject, statements] of recognized) {
      const salt = caseSeed(BigInt(seed), `${command} ${mode} ${round}`, subject.target.index)
      const dice = diceOf(Number(BigInt.asIntN(32, salt)))
      const attack = await drawAttack(subject, { statements, total, dice, mode })
      if (attack) attacks.push(attack)
    }
    const outcomes = await runAttacks(attacks, bench, command, mode)
    total.outcomes.push(...outcomes)
    for (const one of outcomes) if (one.result !== 'failed') options.onPass?.(one)
  }
}

/** Runs the cases without a sabotage. Returns those that pass, each with the statements that the server recognizes. */
async function runControl(
  subjects: readonly Subject[],
  options: CommandOptions,
): Promise<ReadonlyMap<Subject, readonly number[]>> {
  const { bench, command, total } = options
  if (subjects.length === 0) return new Map()
  bench.traffic.reset([])
  const run = await runCommand(
    bench.project,
    command,
    subjects.map(({ target }) => target.file),
  )
  if (run.exitCode === 0) {
    const recognized = new Map(
      subjects.map((one) => [one, bench.traffic.listRecognized(one.target)]),
    )
    for (const [{ target }, { length }] of recognized) {
      // The first statement is the tag.
      total.statements += target.statements.length - 1
      total.unrecognized += target.statements.length - 1 - length
    }
    return recognized
  }
  const failed = subjects.filter(({ target }) => subjects.length === 1 || hasFailedFor(target, run))
  total.failingControls.push(
    ...failed.map(({ target }) => `${command} ${target.file} (${options.mode})`),
  )
  const rest = subjects.filter((one) => !failed.includes(one))
  if (failed.length > 0) return runControl(rest, options)
  const first = await runControl(rest.slice(0, rest.length >> 1), options)
  return new Map([...first, ...(await runControl(rest.slice(rest.length >> 1), options))])
}

interface DrawOptions {
  readonly mode: Mode
  readonly statements: readonly number[]
  readonly dice: Dice
  readonly total: Measurement
}

/** Draws a kind, then a step, then one of its statements, so that no kind or long batch dominates. */
async function drawAttack(
  subject: Subject,
  options: DrawOptions,
  kindsLeft = KIND_DRAWS_MAX,
): Promise<Attack | undefined> {
  const { target, honest, hasBugs } = subject
  const { statements, dice, total } = options
  if (statements.length === 0)
    throw new Error(`the server recognized no statement of ${target.file}`)
  // No client sees the results of the node that only replicates a statement, so only its state can be wrong.
  const isOfNode = options.mode === 'one node'
  const kind = dice.pick(
    isOfNode ? SABOTAGE_KINDS.filter((one) => one.includes('write')) : SABOTAGE_KINDS,
  )
  const able = statements.filter((at) =>
    canSabotage(kind, target.statements[at]?.sql ?? '', honest.results[at]),
  )
  const steps = [...groupBy(able, (at) => target.statements[at]?.stepIndex).values()]
  for (let draw = 0; draw < DRAWS_MAX && steps.length > 0; draw += 1) {
    const at = dice.pick(dice.pick(steps))
    const sabotage = { kind, at, salt: dice.below(2 ** 31), honest: honest.results[at] }
    const effects = (await findEffects(target, honest, { hasBugs, sabotage })).filter(
      ({ place }) => !isOfNode || place.at === undefined,
    )
    if (effects.length > 0) return { target, sabotage, effects }
    total.ineffective += 1
  }
  return kindsLeft > 1 ? drawAttack(subject, options, kindsLeft - 1) : undefined
}

/**
 * Runs one command with all files, each with its sabotage. A file that did not clearly fail runs
 * again alone, so that the exit code and the summary belong to its sabotage.
 */
export async function runAttacks(
  attacks: readonly Attack[],
  { project, traffic }: Bench,
  command: CommandName,
  mode: Mode = 'every execution',
): Promise<readonly Outcome[]> {
  if (attacks.length === 0) return []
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
    const { target } = only
    if (!traffic.wasHit(target))
      throw new Error(`the sabotaged statement of ${target.file} never arrived:\n${run.printed}`)
    const result = await classify(only, run, project.folder)
    return [{ ...only, ...facts, result, printed: run.printed }]
  }
  const failed = attacks.filter(({ target }) => traffic.wasHit(target) && hasFailedFor(target, run))
  const outcomes = failed.map((one): Outcome => ({ ...one, ...facts, result: 'failed' }))
  for (const one of attacks.filter((other) => !failed.includes(other)))
    outcomes.push(...(await runAttacks([one], { project, traffic }, command, mode)))
  return outcomes
}
