import { expect, test } from 'vitest'
import type { Catalog } from '../../../../workloads/ducklake-metadata/catalog/catalog.js'
import { buildInitialCatalog } from '../../../../workloads/ducklake-metadata/catalog/creation.js'
import {
  buildCommit,
  buildFirstCommitAttempt,
} from '../../../../workloads/ducklake-metadata/commit.js'
import type { OperationMaker } from '../../../../workloads/ducklake-metadata/operation.js'
import { createTable } from '../../../../workloads/ducklake-metadata/operations/create.js'
import { insertFiles } from '../../../../workloads/ducklake-metadata/operations/data.js'
import {
  createMvccState,
  recordCommit,
  takeSnapshot,
} from '../../../../workloads/ducklake-metadata/races/mvcc.js'
import {
  type Race,
  startWriter,
  takeTurn,
} from '../../../../workloads/ducklake-metadata/races/writer.js'

function make(maker: OperationMaker, catalog: Catalog) {
  const operation = maker(catalog, { target: 0, value: 0, flag: false })
  if (!operation) throw new Error('nothing to do it to')
  return operation
}

test.each([
  ['1.0', 10],
  ['1.1', 11],
] as const)(
  'in a lake of %s, a client that loses every race makes %i attempts',
  (spec, attempts) => {
    const empty = buildInitialCatalog({ spec, encrypted: false })
    const lake = buildFirstCommitAttempt(make(createTable, empty), empty, 0).commit.after
    const writer = { session: 'loser', operation: make(insertFiles, lake), number: 1 }
    const plan = { writers: [writer], turns: [], style: 'batch', reader: undefined } as const
    const race: Race = {
      plan: { ...plan, rollsBackAlways: false },
      world: createMvccState(lake),
      steps: [],
      features: [],
    }
    const running = startWriter(race, writer)
    let batches = 0
    while (running.next !== undefined) {
      if (running.next === 'batch') {
        batches += 1
        const { catalog } = takeSnapshot(race.world, 'winner')
        const won = buildCommit(make(insertFiles, catalog), catalog, 100 + batches)
        race.world = recordCommit(race.world, 'winner', won)
      }
      takeTurn(running)
    }
    expect(batches).toBe(attempts)
  },
)
