import type { Plan } from '../../../../src/core/plan.js'
import {
  planOperationAction,
  planRaceAction,
} from '../../../../workloads/ducklake-metadata/actions.js'
import { DEFAULT_CREATION } from '../../../../workloads/ducklake-metadata/catalog/creation.js'
import type { OperationMaker } from '../../../../workloads/ducklake-metadata/operation.js'
import { createTable } from '../../../../workloads/ducklake-metadata/operations/create.js'
import { insertFiles } from '../../../../workloads/ducklake-metadata/operations/data.js'
import { flushInlined } from '../../../../workloads/ducklake-metadata/operations/flush.js'
import {
  inlinedDelete,
  inlinedInsert,
} from '../../../../workloads/ducklake-metadata/operations/inlined.js'
import { planOf } from '../../../../workloads/ducklake-metadata/plan.js'
import { rewritePlanForPostgres } from '../../../../workloads/ducklake-metadata/postgres/in-postgres.js'
import { commitScene } from '../../../../workloads/ducklake-metadata/scenes.js'

const wanted = (make: OperationMaker) => ({ make, pick: { target: 0, value: 0, flag: false } })

/** In `turns`, `0` lets the first runnable writer take a step, and `1` the second. */
function racing(first: OperationMaker, second: OperationMaker, turns: readonly number[]): Plan {
  const race = planRaceAction({
    wanted: [wanted(first), wanted(second)],
    turns,
    style: 'batch',
    session: 0,
    watched: false,
    rollsBackAlways: false,
  })
  const opening = [createTable, inlinedInsert].map((make) =>
    planOperationAction({ wanted: wanted(make), session: 0 }, commitScene),
  )
  const plan = planOf({
    sessions: ['a', 'b'].map((name) => ({ name, node: 'leader' as const })),
    actions: [...opening, race],
    waits: true,
    maxSteps: 80,
    attached: false,
    hidden: false,
    birth: DEFAULT_CREATION,
  })
  return rewritePlanForPostgres(plan, 'copy-binary')
}

/** Both writers begin and read. Then one continues, and the other blocks on its locks. */
const BOTH_READ = [0, 1, 0, 1]

/** Races in which one writer waits for the other, named by what it waits for. */
export const WAITING: readonly (readonly [string, Plan])[] = [
  ['a batch for the key of a snapshot', racing(insertFiles, insertFiles, [...BOTH_READ, 0, 1])],
  ['a flush for the rows of a flush', racing(flushInlined, flushInlined, [...BOTH_READ, 0, 1])],
  [
    'a flush for a row that a deletion has ended',
    racing(inlinedDelete, flushInlined, [...BOTH_READ, 0, 1]),
  ],
]
