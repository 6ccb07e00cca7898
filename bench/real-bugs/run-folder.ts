import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseCase, printCase } from '../../src/cases/case-file.js'
import type { Plan } from '../../src/core/plan.js'

/** The part of a case up to its mismatch. */
export interface CaseShape {
  /** One statement on each line. */
  readonly sql: string
  readonly sessionCount: number
}

/** One mismatch of a search, before any triage. */
export interface Finding extends CaseShape {
  /** The name of its case file in the run's folder. */
  readonly caseName: string
  /** The CPU time of the search at the end of that case. */
  readonly cpuSeconds: number
  readonly oracle: string
  readonly kind: string
  readonly stepIndex?: number
  /** The mismatch's summary, with the expected and the actual result. */
  readonly symptom: string
  /** Missing until the finding is reduced, and null if it did not reproduce or is certain to be no bug of the catalog. */
  readonly reduced?: ReducedFinding | null
}

export interface ReducedFinding extends CaseShape {
  readonly symptom: string
  /** The first later release on which the reduced case passes, or null if there is none. */
  readonly fixedIn: string | null
}

/** The search of one release with one seed. */
export interface Run {
  readonly cpuSeconds: number
  readonly cases: number
  readonly statements: number
  /** In the order of their detection. */
  readonly findings: readonly Finding[]
}

const RUN_FILE = 'run.json'

export const EMPTY_RUN: Run = { cpuSeconds: 0, cases: 0, statements: 0, findings: [] }

export function readRun(folder: string): Run {
  const file = join(folder, RUN_FILE)
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Run) : EMPTY_RUN
}

export function writeRun(folder: string, run: Run): void {
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, RUN_FILE), JSON.stringify(run, undefined, 2))
}

export function readPlan(folder: string, name: string): Plan {
  const file = join(folder, `${name}.case.sql`)
  return parseCase(readFileSync(file, 'utf8'), file).plan
}

export function writePlan(folder: string, name: string, plan: Plan): void {
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, `${name}.case.sql`), printCase({ header: {}, plan }))
}
