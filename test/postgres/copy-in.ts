import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Session } from '../../src/core/target.js'
import { type DuckDBTarget, openDuckDBTarget } from '../../src/targets/duckdb/duckdb-target.js'
import { COPY_IN_CASES, playCopy, WRONG_COPY_DATA } from '../unit/wire/copy-in-cases.js'
import type { Postgres } from './server.js'
import { openSession } from './session.js'

const SCOPE = { schema: 'goldeneye_copy_in' }

/** Tests that PostgreSQL and the reference store the same rows for the same COPY data. */
export function copyIn(postgres: Postgres): void {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-copy-in-'))
  let target: DuckDBTarget
  let reference: Session
  beforeAll(async () => {
    target = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
    await target.reset(SCOPE)
    reference = await target.open('any', SCOPE)
  })
  afterAll(async () => {
    await target.close()
    rmSync(directory, { recursive: true, force: true })
  })

  describe.each(['simple', 'extended', 'pipeline'] as const)('protocol mode %s', (delivery) => {
    test.each(COPY_IN_CASES)('$name', async (copied) => {
      const sides = { subject: await openSession(postgres), reference }
      const played = await playCopy(sides, copied, delivery)
      expect(played.subject).toEqual(played.reference)
      expect(played.reference.answer).toMatch(/^COPY \d+, 1 outcome, I$/)
    })

    test.each(WRONG_COPY_DATA)('$name', async (copied) => {
      const sides = { subject: await openSession(postgres), reference }
      const { subject } = await playCopy(sides, copied, delivery)
      expect(subject).toEqual({ answer: 'error, 1 outcome, I', rows: [] })
    })
  })
}
