import { parseCaseWithLines, printCase } from '../../src/cases/case-file.js'
import { type Plan, planOfStatements, type Step } from '../../src/core/plan.js'
import { type Capability, ENGINE_CAPABILITIES } from '../../src/core/profile.js'
import { statement } from '../../src/core/statement.js'
import type { Workload } from '../../src/core/workload.js'
import { diceOf } from '../../src/generate/dice.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import { selectWorkloads, WORKLOADS } from '../../src/runner/registry.js'
import { splitStatements } from '../../src/sql/split.js'
import { drawApplicationScript } from './application-scripts.js'

export interface BenchCase {
  readonly index: number
  /** `application`, or the name of a workload. */
  readonly source: string
  /** Relative to the folder in which the commands run. */
  readonly file: string
  readonly text: string
  readonly plan: Plan
  /** A batch contributes each of its statements. */
  readonly statements: readonly CaseStatement[]
}

interface CaseStatement {
  readonly stepIndex: number
  /** The line on which its step begins. */
  readonly line: number
  readonly sql: string
}

export const APPLICATION = 'application'
/** A DuckLake catalog has about 30 tables, so its cases cost four times as much as the others. */
const SOURCES = [
  ...['typed-mutations', 'attach-storm', 'typed-mutations'],
  ...['ducklake-metadata', 'typed-mutations', 'attach-storm'],
].flatMap((workload) => [APPLICATION, workload])
const STEPS_MAX = 34
const CAPABILITIES: readonly Capability[] = [
  ...ENGINE_CAPABILITIES,
  'binary-results',
  'binary-parameters',
  'portals',
]
const CONTEXT = { supports: (one: Capability) => CAPABILITIES.includes(one), maxSteps: STEPS_MAX }

/** The first statement of each case tells the server which case is running. It is not a query, so it adds no evidence. */
const TAG = 'SET VARIABLE benchmark_case = '

export function readCaseTag(sql: string): number | undefined {
  return sql.startsWith(TAG) ? Number(sql.slice(TAG.length)) : undefined
}

/** Every second case is an application script, and the others come from the main workloads. */
export function drawCase(seed: bigint, index: number): BenchCase {
  const source = SOURCES[index % SOURCES.length] ?? APPLICATION
  const own = caseSeed(seed, source, index)
  const workload = WORKLOADS.find(({ name }) => name === source)
  if (!workload)
    return buildScriptCase(index, drawApplicationScript(diceOf(Number(BigInt.asIntN(32, own)))))
  const plan = addTag(planOf(workload, CONTEXT, own), index)
  const [file, text] = [`cases/${index}.case.sql`, printCase({ header: {}, plan })]
  return { index, source, file, text, plan, statements: listStatements(plan, text) }
}

/** A generated case as a file, without the tag. */
export function drawWorkloadCase(name: string, seed: bigint, index: number): string {
  const [workload] = selectWorkloads([name])
  return printCase({
    header: {},
    plan: planOf(workload as Workload, CONTEXT, caseSeed(seed, name, index)),
  })
}

/** Builds a plain SQL file with one statement on each line. */
export function buildScriptCase(index: number, script: readonly string[]): BenchCase {
  const plan = addTag(planOfStatements(script.map((sql) => statement(sql))), index)
  const text = [`${TAG}${index}`, ...script].map((sql) => `${sql};\n`).join('')
  const statements = listStatements(plan, text)
  return { index, source: APPLICATION, file: `cases/${index}.sql`, text, plan, statements }
}

function addTag(plan: Plan, index: number): Plan {
  const session = plan.sessions[0]?.name ?? 'a'
  const tag: Step = { kind: 'statement', session, statement: statement(`${TAG}${index}`) }
  return { ...plan, steps: [tag, ...plan.steps] }
}

function listStatements({ steps }: Plan, file: string): readonly CaseStatement[] {
  const { lines } = parseCaseWithLines(file, 'case')
  return steps.flatMap((step, stepIndex) =>
    step.kind === 'statement'
      ? splitStatements(step.statement.sql).map(({ text }) => ({
          stepIndex,
          line: lines[stepIndex] ?? 0,
          sql: text,
        }))
      : [],
  )
}
