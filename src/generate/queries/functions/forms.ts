import type { WorkloadContext } from '../../../core/workload.js'
import { NEWER_SCALAR_FORMS, NEWER_SYNTAX_FORMS } from './newer.js'
import { DELICATE, FRAGILE } from './notes.js'
import { AGGREGATE_FORMS, SCALAR_FORMS, SYNTAX_FORMS, WINDOW_FORMS } from './table.js'
import { expandOverloadTemplate, HOLE } from './template.js'
import { QUERY_TYPES, type QueryType } from './types.js'

export interface Form {
  readonly name: string
  /** The SQL fragments around the arguments. There is one more fragment than there are arguments. */
  readonly texts: readonly string[]
  /** The arguments, as keys of QUERY_TYPES or CONSTANTS in types.ts. */
  readonly holes: readonly string[]
  /** The key of the result's type; undefined for a type that no column has. */
  readonly returns: string | undefined
  /** The result is a DECIMAL whose width differs from that of the generated DECIMAL columns. */
  readonly isWide: boolean
  readonly fails: 'never' | 'at-limits' | 'often'
  /** The arguments must be columns or constants, and the result must not be used in another expression. */
  readonly isDelicate?: boolean
  /** The arguments must be columns or constants, but the result may be used in another expression. */
  readonly isFragile?: boolean
  readonly givesEdges?: boolean
}

/** Functions that can overflow, even if the boundary values used to generate table.ts did not trigger it. */
const OVERFLOWS = /^(?:[-+*]|add|subtract|multiply|pow|lcm|least_common_multiple)$/
/** Functions that can return infinity or a list containing NULL, on which other functions fail. */
const GIVES_EDGES = /^(?:\/|division_by_zero|list|list_value|list_pack|array_value)$/
/** Since DuckDB 2.0, division by zero and negating an unsigned integer are errors. */
const FAILS_IN_NEWER = /^(?:(?:%|mod|\/\/|divide|division_by_zero) |(?:-|subtract) u\d+~)/

function parseForm(name: string, text: string): Form {
  const end = text.lastIndexOf('~>')
  const [, returns = '-', wide, fault] = /^(.*?)(\*?)([?!]?)$/.exec(text.slice(end + 2)) ?? []
  const parts = expandOverloadTemplate(name, text.slice(0, end)).split(HOLE)
  return {
    name,
    isDelicate: DELICATE.test(name),
    isFragile: FRAGILE.test(name),
    texts: parts.filter((_, at) => at % 2 === 0),
    holes: parts.filter((_, at) => at % 2 === 1),
    returns: returns === '-' ? undefined : returns,
    isWide: wide === '*',
    fails:
      fault === '!' || FAILS_IN_NEWER.test(`${name} ${text}`)
        ? 'often'
        : fault || wide || OVERFLOWS.test(name)
          ? 'at-limits'
          : 'never',
    givesEdges: GIVES_EDGES.test(name),
  }
}

/**
 * Overloads grouped by function, so that a function with many overloads is not drawn more often
 * than others.
 */
export type Forms = readonly (readonly Form[])[]

/** Parses a function table. Each line lists function names, followed by the overloads that they share. */
function parseFormTable(table: string): Forms {
  const lines = table.trim().split('\n')
  return lines.flatMap((line) => {
    const end = line.indexOf(' ')
    const forms = line.slice(end + 1).split('; ')
    const names = line.slice(0, end).split(',')
    return names.map((name) => forms.map((form) => parseForm(name, form)))
  })
}

/**
 * Functions whose last digits differ between machines. They are never nested, and their results are
 * compared with a tolerance.
 */
const APPROXIMATE =
  /^(?:a?(?:sin|cos|tan)h?|atan2|cot|exp|ln|log|log2|log10|pow|power|\*\*|\^|cbrt|l?gamma|degrees|radians)$/

/** Functions that expose engine internals, so their results may differ between versions. */
const ENGINE_SPECIFIC =
  /^(?:hash|vector_type|json_serialize_plan|create_sort_key|icu_sort_key|icu_collate_.*)$/

/**
 * Operators missing from DuckDB's bundled grammar. A write is only sent if it can be parsed, so
 * only queries use them.
 */
const NOT_IN_GRAMMAR = /^(?:<->|<=>|@)$/

export type Looseness = 'approximate' | 'engine'

export function classifyLooseness({ name }: Form): Looseness | undefined {
  if (APPROXIMATE.test(name)) return 'approximate'
  return ENGINE_SPECIFIC.test(name) ? 'engine' : undefined
}

/** The table of functions, read when the first plan is generated. */
export interface Vocabulary {
  /**
   * Functions and operators. The many near-identical ICU collation functions are kept in
   * `collations`, so that they do not dominate.
   */
  readonly scalars: Forms
  readonly collations: Forms
  readonly syntax: Forms
  readonly aggregates: Forms
  readonly windows: Forms
  /** Functions and syntax that return this type and can be used within other expressions. */
  readonly returning: ReadonlyMap<string, Forms>
  /** The same forms, by the types of their arguments. */
  readonly accepting: ReadonlyMap<string, Forms>
  readonly types: readonly QueryType[]
}

type SharedSql = NonNullable<WorkloadContext['sql']>

const BUNDLED: SharedSql = { missingTypes: new Set(), syntax: new Set() }
const cache = new WeakMap<SharedSql, Vocabulary>()

/** Returns the functions, syntax and types that both sides support. */
export function getSharedVocabulary(shared: SharedSql = BUNDLED): Vocabulary {
  return cache.getOrInsertComputed(shared, () => buildVocabulary(shared))
}

export function listFunctionNames(): readonly string[] {
  const { scalars, aggregates, windows } = getSharedVocabulary()
  const names = [...scalars, ...aggregates, ...windows].map(([form]) => form?.name ?? '')
  return [...new Set(names)].filter((name) => /^[a-z]\w*$/i.test(name))
}

function buildVocabulary({ missingTypes, functions, syntax: probed }: SharedSql): Vocabulary {
  const hasType = (key = '') => !missingTypes.has(QUERY_TYPES.get(key)?.sql ?? '')
  const readShared = (table: string, names?: ReadonlySet<string>): Forms =>
    parseFormTable(table)
      .map((forms) => forms.filter(({ holes, returns }) => [...holes, returns].every(hasType)))
      .filter(([first]) => first && (names?.has(first.name.toLowerCase()) ?? true))
  const isCollation = ([first]: readonly Form[]) => first?.name.startsWith('icu_collate_') === true
  const all = [
    ...readShared(SCALAR_FORMS, functions),
    ...readShared(NEWER_SCALAR_FORMS, functions ?? new Set()),
  ]
  const scalars = all.filter((forms) => !isCollation(forms))
  const syntax = [...readShared(SYNTAX_FORMS), ...readShared(NEWER_SYNTAX_FORMS, probed)]
  return {
    scalars,
    syntax,
    collations: all.filter(isCollation),
    aggregates: readShared(AGGREGATE_FORMS, functions),
    windows: readShared(WINDOW_FORMS),
    // Real queries consist mostly of CASE, comparisons and casts, so syntax counts three times.
    returning: indexFormsByType(
      [...scalars, ...syntax, ...syntax, ...syntax],
      ({ returns = '' }) => [returns],
    ),
    accepting: indexFormsByType([...scalars, ...syntax], ({ holes }) => holes),
    types: [...QUERY_TYPES.values()].filter(({ key }) => hasType(key)),
  }
}

function isNestable(form: Form): boolean {
  return (
    form.returns !== undefined &&
    !classifyLooseness(form) &&
    !NOT_IN_GRAMMAR.test(form.name) &&
    !form.isDelicate
  )
}

function indexFormsByType(
  all: Forms,
  getTypes: (form: Form) => readonly string[],
): ReadonlyMap<string, Forms> {
  const index = new Map<string, Forms>()
  for (const forms of all.map((overloads) => overloads.filter(isNestable)))
    for (const type of new Set(forms.flatMap(getTypes)))
      index.set(type, [
        ...(index.get(type) ?? []),
        forms.filter((form) => getTypes(form).includes(type)),
      ])
  return index
}
