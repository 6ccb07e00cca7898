import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseCase } from '../../src/cases/case-file.js'
import type { Plan } from '../../src/core/plan.js'
import { getClusterFault, type MutantName } from '../../src/mutants/mutants.js'

export const CASES_FOLDER = fileURLToPath(new URL('cases/', import.meta.url))

/** Which statements of concurrent clients overlap depends on timing, so one run may miss a bug. */
const CONCURRENT_RUNS_MAX = 30

/** The short case that shows one mutant. CONTRIBUTING.md explains the files. */
export interface StoredCase {
  readonly text: string
  readonly plan: Plan
  /** How many runs the mutant may need to show. */
  readonly runsMax: number
  /** From `-- subject: lab:nodes=1`. Undefined if one node that other cases share is enough. */
  readonly subject: string | undefined
  /** From `-- detected by: ORACLE`. Undefined if any oracle may report the bug. */
  readonly oracle: string | undefined
  /** From `-- detected by: ORACLE as SYMPTOM`: the kind or code of the mismatch. */
  readonly symptom: string | undefined
}

export function readStoredCase(name: MutantName): StoredCase {
  const text = readFileSync(`${CASES_FOLDER}${name}.sql`, 'utf8')
  const { header, plan } = parseCase(text, `${name}.sql`)
  const [, subject] = /^-- subject: (\S+)$/m.exec(text) ?? []
  const [, oracle, symptom] = /^-- detected by: (\S+)(?: as (\S+))?$/m.exec(text) ?? []
  return {
    text,
    plan,
    runsMax: header.repeat ?? (plan.clients ? CONCURRENT_RUNS_MAX : 1),
    subject: subject ?? (getClusterFault(name) && 'lab'),
    oracle,
    symptom,
  }
}
