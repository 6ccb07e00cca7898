import {
  buildCaseList,
  type CaseList,
  type Family,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { listFileCases } from '../stored/list.js'
import { drawLongWalk } from '../walks.js'
import { listSessionValues, listVolatileValues } from './input-combinations.js'
import { listClauses } from './inventory/clauses.js'
import { listFailingBatches } from './inventory/failing-batches.js'
import { listLargeValues } from './inventory/large-values.js'
import { listRareMessages } from './inventory/messages.js'
import { listTypeWays } from './inventory/type-ways.js'
import { listWrongKinds } from './inventory/wrong-kinds.js'
import { listObjects } from './objects.js'
import { listFurtherPostgresForms, listPostgresForms } from './postgres-forms.js'
import { listRareForms } from './rare-forms.js'
import { listRowPairs, listRowWrites } from './row-combinations.js'
import { listSizes } from './sizes.js'
import { listTableChanges, listTablePairs } from './table-combinations.js'
import { listTypes } from './types.js'

type ListFamily = (subject: WorkloadContext) => Family

/** The most valuable come first. */
export const FAMILIES: readonly ListFamily[] = [
  listRowWrites,
  listRowPairs,
  listTableChanges,
  listVolatileValues,
  listSessionValues,
  listTypes,
  listTablePairs,
  listObjects,
  listRareForms,
  listPostgresForms,
  listSizes,
]

/** Whatever else DuckDB's grammar and catalog have. The tests in test/integration/inventory/ compare it with them. */
const INVENTORY: readonly ListFamily[] = [
  listClauses,
  listWrongKinds,
  listTypeWays,
  listLargeValues,
  listRareMessages,
  listFailingBatches,
]

export function defineList(
  ...families: readonly ListFamily[]
): (subject: WorkloadContext) => CaseList {
  return (subject) =>
    buildCaseList(
      families.map((list) => list(subject)),
      subject,
    )
}

export function listTypedMutations(subject: WorkloadContext): CaseList {
  return {
    ...defineList(...FAMILIES, listFurtherPostgresForms, ...INVENTORY)(subject),
    drawLonger: (seed, number, faults) => drawLongWalk(seed, subject, number, { faults }),
    stored: listFileCases(subject),
  }
}
