import { mkdtempSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { MutantName } from '../../src/mutants/mutants.js'
import { startCommand } from '../parts/command.js'
import type { PairSuite } from './suites.js'

export interface RecordingOptions {
  readonly seed: bigint
  /** An existing folder, which gets a subfolder with the suite and its reports. */
  readonly out: string
  readonly bail?: boolean
}

export interface Recording {
  /** False if the suite does not trigger the old bug, which then cannot hide anything. */
  readonly hasFailures: boolean
  /** Runs `check` on the recorded server, with one more bug if given. Resolves to the exit code. */
  readonly check: (newBug?: MutantName) => Promise<number | null>
}

/** Runs `check --update` on a lab that has the old bug, or on a healthy one. Throws if that fails. */
export async function recordSuite(
  { name, workload, caseCount, nodeCount }: PairSuite,
  oldBug: MutantName | undefined,
  { seed, out, bail }: RecordingOptions,
): Promise<Recording> {
  const folder = mkdtempSync(resolve(out, `${name}-${oldBug ?? 'healthy'}-`))
  const check = (flags: readonly string[], newBug?: MutantName): Promise<number | null> => {
    const mutants = [oldBug, newBug].filter(Boolean).join('+')
    const subject = `lab:nodes=${nodeCount}${mutants && `,mutant=${mutants}`}`
    const common = ['--subject', subject, '--reduce-budget', '0', '--reporter', 'console']
    return startCommand(['check', ...common, ...flags], folder).exited
  }
  const cases = ['--workload', workload, '--cases', `${caseCount}`, '--seed', `${seed}`]
  // A healthy lab has no unstable checks to detect, and an old bug may make the nodes differ in every case.
  const code = await check([
    '--update',
    ...cases,
    ...(oldBug ? ['--accept-divergence'] : ['--runs', '1']),
  ])
  if (code !== 0) throw new Error(`check --update exited with code ${code}: see ${folder}`)
  return {
    hasFailures: hasRecordedFailures(join(folder, 'corpus', 'expected'), workload),
    check: (newBug) => check(bail ? ['--bail'] : [], newBug),
  }
}

function hasRecordedFailures(suite: string, workload: string): boolean {
  const read = (...names: string[]) => readFileSync(join(suite, ...names), 'utf8')
  const own = readdirSync(join(suite, workload)).filter((name) => name.endsWith('.expected'))
  return (
    read('shared-failures.txt').includes(`\n  ${workload}/`) ||
    own.some((name) => /^(?:fail|unstable) /m.test(read(workload, name)))
  )
}
