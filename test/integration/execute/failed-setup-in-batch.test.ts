import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Plan } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { executePlan } from '../../../src/execute/execute.js'
import { openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'

test('a batch goes on after a CREATE that only the reference could run', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'failed-setup-'))
  const target = await openDuckDBTarget({ name: 'side', directory })
  onTestFinished(() => target.close().then(() => rmSync(directory, { recursive: true })))
  const plan: Plan = {
    sessions: [{ name: 'a', node: 'leader' }],
    features: [],
    steps: ['CREATE TABLE t (i no_such_type)', 'DELETE FROM t', 'SELECT 1'].map((sql) => ({
      kind: 'statement',
      session: 'a',
      statement: statement(sql),
    })),
  }
  const { records } = await executePlan(plan, target, {
    scope: { schema: 'goldeneye_setup' },
    limits: { timeoutMs: 600_000 },
    nowNs: () => 0n,
    readState: false,
    expectedSetup: [
      {
        stepIndex: 0,
        session: 'a',
        outcomes: [{ kind: 'done', affected: undefined }],
        status: 'I',
        invokedNs: 0n,
        completedNs: 0n,
      },
    ],
  })
  expect(records.map(({ outcomes }) => outcomes[0]?.kind)).toEqual(['error', 'error', 'rows'])
})
