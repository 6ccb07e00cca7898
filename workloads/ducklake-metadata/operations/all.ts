import type { OperationMaker } from '../operation.js'
import {
  addColumn,
  alterField,
  comment,
  dropColumn,
  dropNotNull,
  renameColumn,
  setDefault,
  setNotNull,
  widenColumn,
} from './alter.js'
import {
  alterView,
  createMacro,
  createSchema,
  createTable,
  createView,
  renameTable,
  replaceTable,
} from './create.js'
import { addDataFiles, deletePartial, deleteWhole, inlineFileDelete, insertFiles } from './data.js'
import { dropMacro, dropSchema, dropTable, dropView } from './drop.js'
import { flushInlined } from './flush.js'
import { inlinedDelete, inlinedInsert } from './inlined.js'
import { setPartition, setSort } from './layout.js'
import { mergeFiles } from './merge-files.js'
import { rewriteFiles } from './rewrite-files.js'

interface OperationEntry {
  readonly name: string
  /** How often random cases draw it. */
  readonly weight: number
  readonly make: OperationMaker
  /** The operations that give it something to work on in a listed case. */
  readonly after: readonly OperationMaker[]
}

export const OPERATIONS: readonly OperationEntry[] = [
  { name: 'create-table', weight: 5, make: createTable, after: [] },
  { name: 'insert-files', weight: 8, make: insertFiles, after: [createTable] },
  { name: 'inlined-insert', weight: 4, make: inlinedInsert, after: [createTable] },
  { name: 'delete-partial', weight: 4, make: deletePartial, after: [createTable, insertFiles] },
  { name: 'inlined-delete', weight: 2, make: inlinedDelete, after: [createTable, inlinedInsert] },
  {
    name: 'inline-file-delete',
    weight: 2,
    make: inlineFileDelete,
    after: [createTable, insertFiles],
  },
  { name: 'delete-whole', weight: 2, make: deleteWhole, after: [createTable, insertFiles] },
  { name: 'create-schema', weight: 2, make: createSchema, after: [] },
  { name: 'drop-schema', weight: 1, make: dropSchema, after: [createSchema] },
  { name: 'drop-table', weight: 1, make: dropTable, after: [createTable] },
  { name: 'replace-table', weight: 1, make: replaceTable, after: [createTable] },
  { name: 'rename-table', weight: 1, make: renameTable, after: [createTable] },
  { name: 'add-column', weight: 2, make: addColumn, after: [createTable] },
  { name: 'rename-column', weight: 1, make: renameColumn, after: [createTable] },
  { name: 'drop-column', weight: 1, make: dropColumn, after: [createTable] },
  { name: 'set-default', weight: 1, make: setDefault, after: [createTable] },
  { name: 'drop-not-null', weight: 1, make: dropNotNull, after: [createTable, setNotNull] },
  { name: 'widen-column', weight: 1, make: widenColumn, after: [createTable, addColumn] },
  { name: 'set-not-null', weight: 1, make: setNotNull, after: [createTable] },
  { name: 'alter-field', weight: 1, make: alterField, after: [createTable] },
  { name: 'comment', weight: 2, make: comment, after: [createTable] },
  { name: 'set-partition', weight: 2, make: setPartition, after: [createTable] },
  { name: 'set-sort', weight: 1, make: setSort, after: [createTable] },
  { name: 'create-view', weight: 2, make: createView, after: [] },
  { name: 'drop-view', weight: 2, make: dropView, after: [createView] },
  { name: 'alter-view', weight: 1, make: alterView, after: [createView] },
  { name: 'create-macro', weight: 1, make: createMacro, after: [] },
  { name: 'drop-macro', weight: 1, make: dropMacro, after: [createMacro] },
  { name: 'flush-inlined', weight: 2, make: flushInlined, after: [createTable, inlinedInsert] },
  {
    name: 'merge-files',
    weight: 2,
    make: mergeFiles,
    after: [createTable, insertFiles, insertFiles],
  },
  {
    name: 'rewrite-files',
    weight: 2,
    make: rewriteFiles,
    after: [createTable, insertFiles, deletePartial],
  },
  { name: 'add-data-files', weight: 1, make: addDataFiles, after: [createTable] },
]
