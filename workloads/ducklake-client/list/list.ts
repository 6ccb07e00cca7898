import {
  type CaseList,
  type Entry,
  listEntries,
  listStoredCases,
  type Named,
  type StoredFamily,
} from '../../../src/building-blocks.js'
import { SHAPES } from '../../typed-mutations/list/shapes.js'
import { TABLE_CHANGES, type TableChange } from '../../typed-mutations/list/table-changes.js'
import { ARRANGEMENTS } from '../../typed-mutations/stored/arrangements.js'
import { listRowPairs, listTablePairs, STORED_WRITES } from '../../typed-mutations/stored/pairs.js'
import { listStoredTypes } from '../../typed-mutations/stored/types.js'
import { LAKE_LANGUAGE } from '../language.js'
import { drawLakeStorage } from './storage.js'

/** One bug can make a whole lake unreadable. */
const PER_LAKE_MAX = 3

const LAYOUT_CHANGES = listEntries<TableChange>({
  'set-partitions': { apply: (t) => [`ALTER TABLE ${t.name} SET PARTITIONED BY (${t.n})`] },
  'reset-partitions': { apply: (t) => [`ALTER TABLE ${t.name} RESET PARTITIONED BY`] },
  'set-order': { apply: (t) => [`ALTER TABLE ${t.name} SET SORTED BY (${t.n} DESC)`] },
})

/** A lake has no keys, and the client has no connection to COPY from. */
function suitsLake({ needs = [] }: Entry): boolean {
  return !needs.includes('on-conflict') && !needs.includes('copy-from-stdin')
}

export function listLakeFamilies(): readonly StoredFamily[] {
  const shapes = SHAPES.filter((one) => suitsLake(one) && !one.nameTable?.('t').includes('${'))
  // A lake cannot convert a column with USING, and the model does not know row ids.
  const changes = TABLE_CHANGES.filter((one) => suitsLake(one) && one.name !== 'convert-column')
  const writes = STORED_WRITES.filter((one) => suitsLake(one) && one.only !== 'hasDuplicates')
  const listChanges = (isWanted: (one: Named<Entry>) => boolean): StoredFamily['combinations'] =>
    listTablePairs({
      operations: [...changes, ...LAYOUT_CHANGES],
      shapes,
      arrangements: ARRANGEMENTS.filter(isWanted),
    })
  const together = listChanges(({ name }) => name === 'committed transaction')
  const apart = listChanges(({ name }) => name === 'autocommit')
  const others = listChanges(({ isCommon }) => !isCommon)
  const rowPairs = listRowPairs({ operations: writes, shapes, arrangements: ARRANGEMENTS })
  return [
    { name: 'table changes in one lake transaction', combinations: together, turns: 4 },
    { name: 'row writes in a lake', combinations: rowPairs, turns: 3 },
    { name: 'table changes in a lake', combinations: apart, turns: 2 },
    { name: 'table changes in other lake transactions', combinations: others, turns: 2 },
    { name: 'types in a lake', combinations: listStoredTypes(LAKE_LANGUAGE.types), turns: 1 },
  ].map((family) => ({ ...family, perCaseMax: PER_LAKE_MAX }))
}

/** Listed and random cases alternate from the start, because basics would take minutes in a lake. */
export function listLakeCases(): CaseList {
  const build = listStoredCases(listLakeFamilies(), drawLakeStorage)
  return { basics: [], unsupported: [], listRest: () => [], stored: { period: 2, build } }
}
