import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Plan } from '../../../src/core/plan.js'
import {
  type ExecutionObserver,
  type ExecutionState,
  executePlan,
} from '../../../src/execute/execute.js'
import { CatalogLock } from '../../../src/execute/sharing/catalog-lock.js'
import { holdLockDuring, listLockedSteps } from '../../../src/execute/sharing/locked-steps.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('lock', 1)
const INDEXING = parseCase(
  `ATTACH ':memory:' AS \${db:x};
CREATE TABLE \${db:x}.t AS SELECT 1 AS i;
UPDATE \${db:x}.t SET i = 2;
CREATE UNIQUE INDEX i ON \${db:x}.t (i);`,
  'indexing',
).plan
const MISSPELLING = parseCase(
  'BEGIN;\nSELECT * FROM missing;\nROLLBACK;\nSELECT 1;',
  'misspelling',
).plan

const execute = (plan: Plan, watch?: ExecutionObserver) =>
  executePlan(plan, two.reference, {
    scope: two.settings.nextScope(),
    limits: { timeoutMs: 600_000 },
    nowNs: () => 0n,
    readState: false,
    watch,
  })
const predict = async (plan: Plan) => listLockedSteps(plan, await execute(plan), [])

test('a case holds the lock from a catalog error to the end of its transaction, and while it cleans up', async () => {
  expect(await predict(MISSPELLING)).toEqual([
    { first: 1, last: 2, access: 'scan' },
    { first: 4, last: 4, access: 'scan' },
  ])
})

test.each([
  [false, 'error'],
  [true, 'done'],
])(
  "an index beside another case's catalog error, with a shared lock: %s, gives %s",
  async (isShared, kind) => {
    const [indexing, misspelling] = [await predict(INDEXING), await predict(MISSPELLING)]
    const lock = new CatalogLock()
    let other: Promise<unknown> | undefined
    let rollBack = () => {}
    const startOther = () =>
      new Promise<void>((hasFailed) => {
        const before = ({ records }: ExecutionState) => {
          if (records.length !== 2) return undefined
          hasFailed()
          return new Promise<void>((resolve) => {
            rollBack = resolve
          })
        }
        other = execute(
          MISSPELLING,
          holdLockDuring(misspelling, isShared ? lock : new CatalogLock(), { before }),
        )
      })
    const before = async ({ records }: ExecutionState) => {
      if (records.length !== 2) return
      await startOther()
      if (isShared) setTimeout(rollBack, 300)
    }
    const { records } = await execute(INDEXING, holdLockDuring(indexing, lock, { before }))
    rollBack()
    await other
    expect(records[3]?.outcomes[0]?.kind).toBe(kind)
  },
)
