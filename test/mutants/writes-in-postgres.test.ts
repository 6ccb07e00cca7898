import { afterAll, beforeAll, onTestFinished, test } from 'vitest'
import { openBoth } from '../../bench/sides.js'
import { parseUrlMutants } from '../../src/config/mutant.js'
import type { OpenedSides } from '../../src/runner/open-targets/sides.js'
import { onPostgres, type Server, subjectByUrl } from './server-by-url.js'
import { readStoredCase } from './stored-case.js'
import { expectCaseFails, expectCasePasses } from './stored-case-checks.js'

const SHOWN = [
  'insert-loses-last-row',
  'update-applied-twice',
  'delete-using-ignores-condition',
  'merge-condition-ignored',
  'conflict-condition-ignored',
  'default-drawn-twice',
  'foreign-key-not-held',
] as const

onPostgres('the stored cases of writes, on PostgreSQL,', (start) => {
  let server: Server
  let healthy: OpenedSides
  const subjectWith = (mutant: string | undefined) =>
    subjectByUrl(server, { profile: 'postgres', mutant })
  beforeAll(async () => {
    server = await start()
    healthy = await openBoth(subjectWith(undefined))
  })
  afterAll(async () => {
    await healthy.close()
    await server.stop()
  })

  test.each(SHOWN)('show %s', async (mutant) => {
    // PostgreSQL has no DuckDB catalog for the state oracle to read.
    const stored = { ...readStoredCase(mutant), oracle: 'differential' }
    await expectCasePasses(stored, healthy.sides)
    const opened = await openBoth(subjectWith(parseUrlMutants(mutant)), { reference: 'none' })
    onTestFinished(() => opened.close())
    await expectCaseFails(stored, { ...healthy.sides, subject: opened.sides.subject })
  })
})
