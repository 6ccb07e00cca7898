import { expect, test } from 'vitest'
import type { DuckLakeVersion } from '../../../../src/core/workload.js'
import { buildCatalogCreationSql } from '../../../../workloads/ducklake-metadata/catalog/creation.js'
import { CHANGED_IN_1_1, TABLES_OF_1_0 } from './specification.js'

/** `name(column TYPE, ...)` by name. */
function tablesIn(text: string): ReadonlyMap<string, string> {
  return new Map(
    [...text.matchAll(/(ducklake_\w+)(\(.*\))/g)].map(([, name = '', columns = '']) => [
      name,
      columns,
    ]),
  )
}

const OF_1_0 = tablesIn(TABLES_OF_1_0)
const SPECIFIED: Readonly<Record<DuckLakeVersion, ReadonlyMap<string, string>>> = {
  '1.0': OF_1_0,
  '1.1': new Map([...OF_1_0, ...tablesIn(CHANGED_IN_1_1)]),
}

test.each([
  ['1.0', 28],
  ['1.1', 29],
] as const)('a lake of %s has the tables of its specification, column by column', (spec, count) => {
  const text = buildCatalogCreationSql({ spec, encrypted: false })
  const made = tablesIn(text.replaceAll(/^INSERT .*$/gm, ''))
  expect(made.size).toBe(count)
  expect(Object.fromEntries(made)).toEqual(Object.fromEntries(SPECIFIED[spec]))
  expect(text).toContain(`('version', '${spec}')`)
})
