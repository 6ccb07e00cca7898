import { existsSync } from 'node:fs'
import { afterAll, onTestFinished, test } from 'vitest'
import { resolveSides } from '../../src/config/settings.js'
import { MUTANTS, type Mutant } from '../../src/mutants/mutants.js'
import { type OpenedSides, openSides } from '../../src/runner/open-targets/sides.js'
import { CASES_FOLDER, readStoredCase } from './stored-case.js'
import { expectCaseFails, expectCasePasses } from './stored-case-checks.js'

/** The mutants that need a cluster, a second login, the processes of a lab, or PostgreSQL. */
export const OWN = MUTANTS.filter(({ name }) => existsSync(`${CASES_FOLDER}${name}.sql`))
  .map((mutant) => ({ ...mutant, stored: readStoredCase(mutant.name) }))
  .filter(({ stored }) => stored.subject !== undefined)

type Open = (subject: string, mutant?: Mutant['name']) => Promise<OpenedSides>

/** Each mutant gets a new subject. The cases without a mutant share theirs, and identical ones run once. */
export function testMutants(mutants: typeof OWN, open: Open): void {
  const healthy = new Map<string, OpenedSides>()
  const passed = new Set<string>()
  afterAll(() => Promise.all([...healthy.values()].map((one) => one.close())))

  test.each(mutants)('$name: $summary', async ({ name, stored }) => {
    const { subject = '', text } = stored
    const shared = healthy.get(subject) ?? (await open(subject))
    healthy.set(subject, shared)
    if (!passed.has(text)) await expectCasePasses(stored, shared.sides)
    passed.add(text)
    const opened = await open(subject, name)
    onTestFinished(() => opened.close())
    await expectCaseFails(stored, opened.sides)
  })
}

export const openLab: Open = (lab, mutant) => {
  const subject = mutant ? `${lab}${lab.includes(':') ? ',' : ':'}mutant=${mutant}` : lab
  return openSides(resolveSides({ subject }), () => undefined)
}

/** In these cases, clients keep writing for as long as the faults last, which can be a minute. */
export const UNDER_LOAD = OWN.filter(({ stored }) =>
  stored.plan.clients?.some(({ program }) => program === 'faults'),
)
