import {
  type DuckType,
  parseDuckType,
  quoteIdentifier,
  SqlText,
  type SyntaxNode,
} from '../../src/building-blocks.js'
import { type Command, findChildByRule, NotPredicted, printNodeSql } from './command.js'
import { resolveTypeNames } from './create.js'
import type { ModelContext } from './model-context.js'
import { type ModelTable, requireColumnIndex } from './tables.js'

type Fields = readonly (readonly [name: string, type: string])[]

/**
 * Follows the type of a column when a struct field is added, dropped or renamed. The rows are unknown
 * until the next full read. Returns undefined if the statement alters a whole column.
 */
export async function alterStructField(
  command: Command,
  { table, what }: { readonly table: ModelTable; readonly what: SyntaxNode },
  { evaluate }: ModelContext,
): Promise<ModelTable | undefined> {
  const entry = findChildByRule(what, 'AddColumnEntry') ?? what
  const print = (node: SyntaxNode | undefined) => (node ? printNodeSql(command, node) : '')
  const [name = '', ...path] = new SqlText(
    print(findChildByRule(entry, 'DottedIdentifier', 'NestedColumnName')),
  ).readPath(0).parts
  const field = path.pop()
  if (field === undefined) return undefined
  const at = requireColumnIndex(table, name)
  const column = table.columns[at]
  const isField = ([other]: Fields[number]) => other.toLowerCase() === quoteIdentifier(field)
  const changes: Readonly<Record<string, (fields: Fields) => Fields>> = {
    AddColumn: (fields) =>
      fields.some(isField)
        ? fields
        : [...fields, [quoteIdentifier(field), print(findChildByRule(entry, 'Type'))]],
    DropColumn: (fields) => fields.filter((one) => !isField(one)),
    RenameColumn: (fields) =>
      fields.map((one) => (isField(one) ? [print(what.children.at(-1)), one[1]] : one)),
  }
  const change = changes[what.rule]
  if (!change || !column || column.fallback !== undefined)
    throw new NotPredicted('the model does not support this change of a struct field')
  const [type = ''] = await resolveTypeNames(
    [printChanged(parseDuckType(column.type), path, change)],
    evaluate,
  )
  return { ...table, columns: table.columns.with(at, { ...column, type }), rows: undefined }
}

function printChanged(
  type: DuckType,
  [step, ...rest]: readonly string[],
  change: (fields: Fields) => Fields,
): string {
  if (type.id === 'LIST') return `${printChanged(type.child, rest, change)}[]`
  if (type.id === 'MAP' && step === 'value')
    return `MAP(${type.key.name}, ${printChanged(type.value, rest, change)})`
  if (type.id !== 'STRUCT') throw new NotPredicted('it alters a field outside a struct')
  const fields: Fields = type.fields.map((one) => [
    quoteIdentifier(one.name),
    one.name.toLowerCase() === step ? printChanged(one.type, rest, change) : one.type.name,
  ])
  return `STRUCT(${(step === undefined ? change(fields) : fields).map((one) => one.join(' ')).join(', ')})`
}
