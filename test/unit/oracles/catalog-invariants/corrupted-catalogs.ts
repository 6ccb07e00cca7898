import { beforeAll, describe, expect, test } from 'vitest'
import { listInlinedInvariants } from '../../../../oracles/catalog-invariants/inlined.js'
import type { Invariant } from '../../../../oracles/catalog-invariants/invariant.js'
import {
  CATALOG_INVARIANTS,
  INVARIANTS,
} from '../../../../oracles/catalog-invariants/invariants/all.js'
import { buildInvariantQuery } from '../../../../oracles/catalog-invariants/query.js'
import type { DuckLakeVersion } from '../../../../src/core/workload.js'
import { CORRUPTIONS, type Corruption } from './corruptions.js'
import { makeSoundCatalog, PREFIX } from './sound-catalog.js'

/** Runs a query and returns its cells as text. */
export type Engine = (sql: string) => Promise<readonly (readonly (string | null)[])[]>

/** Tests that a valid catalog violates no invariant and that each corruption is detected. `engine` is called when the tests run. */
export function corruptedCatalogs(engine: () => Engine): void {
  describe.each<DuckLakeVersion>(['1.0', '1.1'])('a catalog of version %s', (spec) => {
    // Invariants that both versions share are tested in only one, because every corruption costs a query.
    const isOwn = ([id]: Corruption) =>
      (INVARIANTS.find((one) => one.id === id)?.since ?? '1.0') === spec
    corruptedCatalog(engine, spec, CORRUPTIONS.filter(isOwn))
  })
}

function corruptedCatalog(
  engine: () => Engine,
  spec: DuckLakeVersion,
  corruptions: readonly Corruption[],
): void {
  const catalog = { prefix: PREFIX, spec }
  let asked: readonly Invariant[] = []
  let inlined = { rows: '', deletes: '' }

  beforeAll(async () => {
    const send = engine()
    const { tables } = await makeSoundCatalog(send, spec)
    inlined = await inlinedTables([...tables.keys()], send)
    const has = ({ since = '1.0' }: Invariant) => since <= spec
    asked = [
      ...CATALOG_INVARIANTS.filter(has),
      ...Object.values(inlined).flatMap(listInlinedInvariants),
    ]
  })

  test('a valid catalog violates no invariant', async () => {
    expect(await engine()(buildInvariantQuery(asked, catalog))).toEqual([])
  })

  test.each(corruptions)('%s finds %s', async (id, sql) => {
    const send = engine()
    const own = asked.filter((invariant) => invariant.id === id)
    const text = sql.replaceAll('{rows}', inlined.rows).replaceAll('{deletes}', inlined.deletes)
    await send('BEGIN')
    try {
      await send(text.replaceAll('{M}', PREFIX))
      const rows = await send(buildInvariantQuery(own, catalog))
      expect(rows.map(([invariant]) => invariant)).toContain(id)
    } finally {
      await send('ROLLBACK')
    }
  })
}

async function inlinedTables(names: readonly string[], send: Engine) {
  const deletes = names.find((name) => name.startsWith('ducklake_inlined_delete_')) ?? 'none'
  for (const rows of names.filter((name) => /^ducklake_inlined_data_\d+_\d+$/.test(name))) {
    if ((await send(`SELECT 1 FROM ${PREFIX}${rows}`)).length > 0) return { rows, deletes }
  }
  throw new Error('no table has inlined rows')
}
