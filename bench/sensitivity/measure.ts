import { join } from 'node:path'
import { type Dice, diceOf } from '../../src/generate/dice.js'
import { caseSeed } from '../../src/generate/seed.js'
import {
  type Attack,
  type Bench,
  type Mode,
  type Outcome,
  runAttacks,
  withBench,
} from './attacks.js'
import { APPLICATION, type BenchCase, drawCase } from './cases.js'
import { hasRegressed } from './classify.js'
import { COMMANDS, type CommandName, findVerdict, recordSuite, runCommand } from './commands.js'
import { Costs } from './costs.js'
import { listDifferences } from './effects.js'
import { findEffects, type PlainRun, runPlain } from './plain-duckdb.js'
import { canSabotage, SABOTAGE_KINDS } from './sabotage.js'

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

export interface MeasureOptions {
  readonly cli: string
  /** An empty folder for the cases, suites and reports. */
  readonly folder: string
  readonly seed: number
  /** Further cases are drawn until this many sabotages had a visible effect. */
  readonly sabotages: number
  /** Limits the rounds of each series. */
  readonly roundsMax?: number
  readonly onProgress?: (text: string) => void
  /** Called for each sabotage after which the command did not exit 1. */
  readonly onPass?: (outcome: Outcome) => void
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
  /** Sabotages whose statement did not arrive, although it did without a sabotage. They are left out. */
  readonly unapplied: string[]
  readonly costs: Costs
  cases: number
}

interface Subject {
  readonly target: BenchCase
  readonly honest: PlainRun
  readonly hasBugs: boolean
}

/** Most statements that can suffer a sabotage show it, so this many failures mean that the case has none. */
const DRAWS_MAX = 6
const KIND_DRAWS_MAX = 8
const DRAWING = 'drawing sabotages on plain DuckDB'

/** Only every second case can be streamed. */
const SABOTAGES_PER_CASE = SERIES.reduce(
  (sum, { mode, rounds }) => sum + (mode === 'streamed' ? rounds / 2 : rounds),
  0,
)
/** The cases of a batch share their commands. */
const BATCH_CASES_MAX = 24
/** Every series needs a case that it can sabotage. */
const FIRST_BATCH_CASES_MIN = 3

export async function measure(options: MeasureOptions): Promise<Measurement> {
  const total: Measurement = {
    outcomes: [],
    ineffective: 0,
    failingControls: [],
    statements: 0,
    unrecognized: 0,
    unapplied: [],
    costs: new Costs(),
    cases: 0,
  }
  while (total.outcomes.length < options.sabotages) {
    const { cases, outcomes } = total
    if (cases >= BATCH_CASES_MAX && outcomes.length === 0)
      throw new Error(`no case passes without a sabotage:\n${total.failingControls.join('\n')}`)
    const needed = Math.ceil((options.sabotages - outcomes.length) / SABOTAGES_PER_CASE)
    const count = Math.min(Math.max(needed, FIRST_BATCH_CASES_MIN - cases), BATCH_CASES_MAX)
    const drawn = Array.from({ length: count }, (_, at) =>
      drawCase(BigInt(options.seed), cases + at),
    )
    await measureBatch(drawn, { ...options, folder: join(options.folder, `from-${cases}`) }, total)
    total.cases += count
  }
  return total
}

async function measureBatch(
  cases: readonly BenchCase[],
  options: MeasureOptions,
  total: Measurement,
): Promise<void> {
  const subjects: Subject[] = []
  const healthy: Subject[] = []
  await total.costs.charge(DRAWING, async () => {
    for (const target of cases) {
      const one = { target, hasBugs: false, honest: await runPlain(target, { hasBugs: false }) }
      healthy.push(one)
      subjects.push(await chooseServer(one))
    }
  })
  const single: readonly Mode[] = ['every execution', 'one execution']
  const groups: readonly (readonly [string, readonly Subject[], readonly Mode[]])[] = [
    ['buggy', subjects.filter(({ hasBugs }) => hasBugs), single],
    ['healthy', subjects.filter(({ hasBugs }) => !hasBugs), single],
    ['cluster', healthy, ['one node']],
    // Case files are never streamed.
    ['streamed', healthy.filter(({ target }) => target.source === APPLICATION), ['streamed']],
  ]
  const failing = new Set<BenchCase>()
  for (const [name, all, modes] of groups) {
    const listPassing = () => all.filter(({ target }) => !failing.has(target))
    if (listPassing().length === 0) continue
    const hasBugs = name === 'buggy'
    const project = {
      cli: options.cli,
      folder: join(options.folder, name),
      hasBugs,
      mode: modes[0],
    }
    const targets = listPassing().map(({ target }) => target)
    await withBench(project, targets, async (bench) => {
      // Only the buggy server has a failure that varies, which takes several runs to record.
      const record = () => recordSuite(bench.project, hasBugs ? [] : ['--runs', '1'])
      if (name !== 'streamed') await total.costs.charge('recording suites', record)
      for (const command of COMMANDS) {
        const own = SERIES.filter((one) => one.command === command && modes.includes(one.mode))
        const [first] = own
        if (!first) continue
        const shared = { ...options, bench, total }
        const control = () => runControl(listPassing(), { ...shared, ...first })
        const recognized = await total.costs.charge('controls', control)
        for (const one of all) if (!recognized.has(one)) failing.add(one.target)
        for (const series of own) await measureSeries(recognized, { ...shared, ...series })
      }
    })
  }
}

/** A case runs on the buggy server if one of its bugs shows in that case, and otherwise on the healthy one. */
async function chooseServer(healthy: Subject): Promise<Subject> {
  const { target } = healthy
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

async function measureSeries(
  recognized: ReadonlyMap<Subject, readonly number[]>,
  options: CommandOptions,
): Promise<void> {
  const { bench, command, total, seed, mode } = options
  const rounds = Math.min(options.rounds, options.roundsMax ?? Infinity)
  for (let round = 0; round < rounds; round += 1) {
    const server = bench.project.hasBugs ? 'buggy' : 'healthy'
    options.onProgress?.(
      `${total.outcomes.length} done; ${command} on the ${server} server, ${mode}: round ${round + 1} of ${rounds}`,
    )
    const attacks: Attack[] = []
    for (const [subject, statements] of recognized) {
      const salt = caseSeed(BigInt(seed), `${command} ${mode} ${round}`, subject.target.index)
      const dice = diceOf(Number(BigInt.asIntN(32, salt)))
      const attack = await total.costs.charge(DRAWING, () =>
        drawAttack(subject, { statements, total, dice, mode }),
      )
      if (attack) attacks.push(attack)
    }
    const outcomes = await total.costs.charge(`${command}, ${mode}`, () =>
      runAttacks(attacks, bench, command, mode),
    )
    for (const { target, sabotage } of attacks)
      if (!outcomes.some((one) => one.target === target))
        total.unapplied.push(
          `${command} ${target.file}:${target.statements[sabotage.at]?.line} (${mode})`,
        )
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
  const failed = subjects.filter(
    ({ target }) =>
      subjects.length === 1 ||
      hasRegressed(target, run) ||
      findVerdict(run).includes(`${target.file}:`),
  )
  total.failingControls.push(
    ...failed.map(
      ({ target }) => `${command} ${target.file} (${options.mode}): ${findVerdict(run)}`,
    ),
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
  const steps = [...Map.groupBy(able, (at) => target.statements[at]?.stepIndex).values()]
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
