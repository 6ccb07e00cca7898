import { writeFileSync } from 'node:fs'
import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { AGGREGATING } from '../src/generate/queries/functions/notes.js'
import {
  AGGREGATE_FORMS,
  SCALAR_FORMS,
  SYNTAX_FORMS,
  WINDOW_FORMS,
} from '../src/generate/queries/functions/table.js'
import { expandOverloadTemplate, HOLE } from '../src/generate/queries/functions/template.js'
import {
  CONSTANTS,
  formatCastLiteral,
  QUERY_TYPES,
} from '../src/generate/queries/functions/types.js'
import { notCalledBecause } from './parts/not-called.js'

/**
 * Regenerates the function table from which the `queries` workload builds expressions. Functions
 * already in the table keep their forms; new ones get forms from the parameter types that the
 * bundled DuckDB lists. Each form is called with sample values to learn whether it is valid, its
 * return type, and whether it fails for some values.
 */
const TABLE = new URL('../src/generate/queries/functions/table.ts', import.meta.url)
const HEADER = `/**
 * How queries call functions and write expressions: names, and their forms (template.ts) with what each returns. \`?\` follows a
 * type if the form fails for limits of types, \`!\` if it fails for ordinary values, too, \`*\` a DECIMAL of any width. Forms may
 * be edited: \`{T}\` stands for each type in turn, \`{A}\` and \`{B}\` for two different ones, until \`npm run functions\` has
 * written them out, with what they return.
 */`

interface Catalogued {
  readonly name: string
  readonly kind: 'scalar' | 'aggregate' | 'macro'
  readonly forms: readonly (readonly (string | null)[])[]
}

const WINDOWS =
  /^(?:row_number|rank|rank_dense|dense_rank|percent_rank|cume_dist|ntile|lag|lead|first_value|last_value|nth_value|fill)$/

/** Maximum forms per function. More would mostly differ only in integer width. */
const FORMS_MAX = 12
const SYNTAX_FORMS_MAX = 60
/** Types to try for a parameter that accepts any. */
const ANY_TYPES = [
  'i32',
  'text',
  'date',
  'i32[]',
  'f64',
  'dec',
  'struct',
  'text[]',
  'bool',
  'ts',
  'i64',
  'map',
]
/** Types that DuckDB casts to any other type. Most of those casts fail, even during planning. */
const NOT_MIXED = new Set(['json', 'union', 'variant', 'text', 'bignum'])
/** Rows per sample table: the length of the longest list of values. */
const ROWS = 24
const COPIES = 3

const types = [...QUERY_TYPES.values()]
const keyOfType = new Map(types.map(({ sql, key }) => [sql.toUpperCase(), key]))

const instance = await DuckDBInstance.create(':memory:', { threads: '1', memory_limit: '1GB' })
const connection = await instance.connect()
await connection.run("SET TimeZone = 'UTC'")
await createSamples(connection)

/** Function names, grouped by their list of forms. */
const tables = {
  scalar: new Map<string, string[]>(),
  window: new Map<string, string[]>(),
  aggregate: new Map<string, string[]>(),
  syntax: new Map<string, string[]>(),
}
const known = formsIn(SCALAR_FORMS, WINDOW_FORMS, AGGREGATE_FORMS)
const missing: string[] = []
for (const called of await catalogue()) {
  const place = placeOf(called)
  const forms = await validForms(formsOf(called), { name: called.name, place })
  if (forms.length === 0) missing.push(called.name)
  else add(place, called.name, forms)
}
for (const [name, templates] of formsIn(SYNTAX_FORMS))
  add(
    'syntax',
    name,
    await validForms(templates.flatMap(expandTypeVariables), { name, place: 'syntax' }),
  )
instance.closeSync()

const parts = Object.entries(tables).map(([place, table]) => {
  const lines = [...table].map(([forms, names]) => `${names.join(',')} ${forms}`)
  return `export const ${place.toUpperCase()}_FORMS = \`\n${lines.join('\n')}\n\`\n`
})
writeFileSync(TABLE, [`${HEADER}\n`, ...parts].join('\n'))
console.log(`not called, because no form is known: ${missing.join(' ')}`)

/** Parses the forms of each function, without their return types. */
function formsIn(...texts: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const lines = texts.flatMap((text) => text.trim().split('\n'))
  return new Map(
    lines.flatMap((line) => {
      const end = line.indexOf(' ')
      const forms = line.slice(end + 1).split('; ')
      const bare = forms.map((form) => form.replace(/~>[^~]*$/, ''))
      return line
        .slice(0, end)
        .split(',')
        .map((name) => [name, bare] as const)
    }),
  )
}

function add(place: keyof typeof tables, name: string, forms: readonly string[]): void {
  const key = forms.join('; ')
  tables[place].set(key, [...(tables[place].get(key) ?? []), name])
}

function placeOf({ kind, name }: Catalogued): keyof typeof tables {
  if (AGGREGATING.test(name)) return 'aggregate'
  if (kind !== 'aggregate') return 'scalar'
  return WINDOWS.test(name) ? 'window' : 'aggregate'
}

async function catalogue(): Promise<readonly Catalogued[]> {
  const result = await connection.runAndReadAll(`
    SELECT to_json({name: function_name, kind: function_type, forms: list(DISTINCT parameter_types ORDER BY parameter_types)})::VARCHAR
    FROM duckdb_functions()
    WHERE internal AND function_type IN ('scalar', 'aggregate', 'macro') AND coalesce(stability, 'CONSISTENT') = 'CONSISTENT'
    GROUP BY function_name, function_type ORDER BY function_name, function_type`)
  const all = result.getRowsJson().map(([text]) => JSON.parse(String(text)) as Catalogued)
  return all.filter(({ name }) => notCalledBecause(name) === undefined)
}

/** Creates one table with ordinary values of every type, and one that also has boundary values. */
async function createSamples(on: DuckDBConnection): Promise<void> {
  for (const table of ['usual', 'edges']) {
    const columns = types.flatMap((type) => {
      const { key, usual, edges } = type
      const values = ['NULL', ...(table === 'usual' ? [] : edges), ...usual]
      return Array.from({ length: COPIES }, (_, copy) => {
        const shifted = Array.from({ length: ROWS }, (_, row) => {
          return formatCastLiteral(
            type,
            values[(row * (copy + 1) + copy) % values.length] ?? 'NULL',
          )
        })
        return `unnest([${shifted.join(', ')}]) AS "${key} ${copy}"`
      })
    })
    await on.run(`CREATE TABLE ${table} AS SELECT ${columns.join(', ')}`)
  }
}

function formsOf({ name, forms }: Catalogued): readonly string[] {
  const listed = known.get(name)
  if (listed) return listed
  if (/^icu_collate_/.test(name)) return ['text']
  return [...new Set(forms.flatMap(typedForms))]
}

/** Converts parameter types to forms made of type keys. All type variables in a form get the same type. */
function typedForms(parameters: readonly (string | null)[]): readonly string[] {
  const isOpen = parameters.some((type) => type === null || /\b(?:ANY|T|K|V)\b/.test(type))
  const candidates = isOpen ? ANY_TYPES : ['']
  return candidates.flatMap((any) => {
    const keys = parameters.map((type) => keyOf(type ?? 'ANY', any))
    return keys.some((key) => key === undefined) ? [] : [keys.join(',')]
  })
}

function keyOf(type: string, any: string): string | undefined {
  if (type === 'DECIMAL') return 'dec'
  if (/^(?:ANY|T|K|V)$/.test(type)) return any
  const list = /^(?:ANY|T|K|V)\[\]$/.test(type) ? `${any}[]` : undefined
  if (list) return QUERY_TYPES.has(list) ? list : undefined
  return keyOfType.get(type.toUpperCase())
}

/**
 * Replaces `{T}` with each type, and `{A}`, `{B}` with each pair of different types. Skips VARIANT,
 * whose comparisons are nondeterministic on DuckDB 1.5.6.
 */
function expandTypeVariables(template: string): readonly string[] {
  if (template.includes('{T}'))
    return types
      .filter(({ key }) => key !== 'variant')
      .map(({ key }) => template.replaceAll('{T}', `{${key}}`))
  if (!template.includes('{A}')) return [template]
  const mixed = types.filter(({ key }) => !NOT_MIXED.has(key))
  return mixed.flatMap(({ key: a }) =>
    mixed.flatMap(({ key: b }) =>
      a === b ? [] : [template.replace('{A}', `{${a}}`).replace('{B}', `{${b}}`)],
    ),
  )
}

interface Called {
  readonly name: string
  readonly place: keyof typeof tables
}

async function validForms(forms: readonly string[], called: Called): Promise<readonly string[]> {
  const valid: string[] = []
  for (const form of forms) {
    const result = await resultOf(form, called)
    if (result !== undefined) valid.push(`${form}~>${result}`)
  }
  return spread(valid, called.place === 'syntax' ? SYNTAX_FORMS_MAX : FORMS_MAX)
}

/** Returns at most `countMax` items, evenly spaced. */
function spread<T>(all: readonly T[], countMax: number): readonly T[] {
  if (all.length <= countMax) return all
  return Array.from(
    { length: countMax },
    (_, at) => all[Math.floor((at * all.length) / countMax)] as T,
  )
}

/**
 * Returns the key of a form's return type, plus `?` if it fails for boundary values or `!` if it
 * also fails for ordinary ones.
 */
async function resultOf(form: string, called: Called): Promise<string | undefined> {
  const template = expandOverloadTemplate(called.name, form)
  const holes = [...template.matchAll(HOLE)].map(([, key = '']) => key)
  const tries = Math.max(1, ...holes.map((key) => CONSTANTS[key]?.length ?? 1))
  let type: string | undefined
  let fault = ''
  for (let round = 0; round < tries; round += 1) {
    const used = new Map<string, number>()
    const filled = template.replaceAll(HOLE, (_, key: string) => {
      const values = CONSTANTS[key]
      const times = used.get(key) ?? 0
      used.set(key, times + 1)
      return values ? (values[round % values.length] ?? '') : `"${key} ${times % COPIES}"`
    })
    const call = called.place === 'window' ? `${filled} OVER (ORDER BY "i32 0")` : filled
    const usual = await probeReturnType(call, 'usual')
    if (usual) {
      if (type !== undefined && type !== usual) type = '-'
      type ??= usual
      if (!(await probeReturnType(call, 'edges'))) fault ||= '?'
      continue
    }
    if (called.place === 'aggregate' || called.place === 'window') return undefined
    const partly = await probeReturnType(`TRY(${filled})`, 'usual')
    if (!partly) return undefined
    type ??= partly
    fault = '!'
  }
  return type && `${type}${fault}`
}

/** Returns the key of a call's return type, or undefined if the call fails or returns only NULLs. */
async function probeReturnType(call: string, table: string): Promise<string | undefined> {
  try {
    const result = await connection.runAndReadAll(`SELECT ${call} AS v FROM ${table}`)
    const rows = result.getRowsJson()
    if (rows.length > 1 && rows.every(([value]) => value === null)) return undefined
    const named = await connection.runAndReadAll(
      `SELECT typeof(v) FROM (SELECT ${call} AS v FROM ${table}) LIMIT 1`,
    )
    const type = String(named.getRowsJson()[0]?.[0])
    return keyOfType.get(type.toUpperCase()) ?? (/^DECIMAL\(\d+,\d+\)$/.test(type) ? 'dec*' : '-')
  } catch {
    return undefined
  }
}
