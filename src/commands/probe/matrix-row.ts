import {
  convertTextToDialect,
  formatCastType,
  formatPostgresArray,
  formatTypedLiteral,
  type ProbeValue,
  type SqlDialect,
} from '../../../workloads/smoke/values/literal.js'
import type { ProbedType } from '../../../workloads/smoke/values/types.js'
import { canonicalizeRows, comparableRows } from '../../compare/rows/cells.js'
import type { Cell, DeclaredType, Rows } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { stripRawTextTags } from '../../values/canonical.js'
import { encodePgBinaryParameter } from '../../values/postgres/to-pg-binary.js'
import { type DuckType, getBaseTypeName } from '../../values/types/duck-type.js'
import type { MatrixCell, MatrixRow, WrongValueExample } from './report.js'
import { type ProbeSession, summarizeOutcome } from './session.js'
import {
  type ProbeExpression,
  printProbeQuery,
  queryValues,
  SIMPLE,
  TRANSFER_METHODS,
  type TransferMethod,
  type ValueAnswer,
} from './transfer-methods.js'

export interface MatrixSessions {
  readonly reference: ProbeSession
  readonly subject: ProbeSession
  readonly profile: Pick<Profile, 'types' | 'capabilities'>
}

/** Values per statement: enough to save round trips, and few enough to find a failing one quickly. */
const BATCH_SIZE = 100

/** Tests one type with every transfer method, in batches to bound memory. Throws TargetLost. */
export async function probeRow(
  probed: ProbedType,
  values: Iterable<ProbeValue>,
  sides: MatrixSessions,
  signal?: AbortSignal,
): Promise<MatrixRow> {
  const { type } = probed
  const spelling = await findAcceptedSpelling(probed, sides)
  if ('missing' in spelling) return { type: type.name, ...spelling, cells: [] }
  const cells = TRANSFER_METHODS.map((way): MutableCell => {
    const notApplicable = explainNotApplicable(way, probed, spelling.dialect, sides.profile)
    return { way: way.name, notApplicable, same: 0, lossy: 0, wrong: 0, refused: 0, examples: [] }
  })
  for (const batch of splitIntoBatches(values)) {
    if (signal?.aborted) break
    const samples = await queryReferenceSamples(sides.reference, type, batch)
    for (const [at, way] of TRANSFER_METHODS.entries())
      await probeBatch(cells[at] as MutableCell, samples, { way, type, spelling, sides })
  }
  const { oid, modifier } = spelling.type?.kind === 'pg' ? spelling.type : {}
  return { type: type.name, oid, modifier, text: spelling.cell, cells }
}

type MutableCell = { -readonly [Name in keyof MatrixCell]: MatrixCell[Name] }

function* splitIntoBatches<T>(values: Iterable<T>): Generator<readonly T[]> {
  let batch: T[] = []
  for (const value of values) {
    if (batch.push(value) < BATCH_SIZE) continue
    yield batch
    batch = []
  }
  if (batch.length > 0) yield batch
}

function explainNotApplicable(
  way: TransferMethod,
  { type, edges }: ProbedType,
  dialect: SqlDialect,
  { types }: MatrixSessions['profile'],
): string | undefined {
  if (way.impossible !== undefined) return way.impossible
  const isBinary = way.format === 'binary'
  if (isBinary && types.get(getBaseTypeName(type))?.textOnly?.includes(`${way.of}s`))
    return 'the profile declares it as text only'
  if (way.of === 'result') return undefined
  if (edges.length === 0) return 'it has no values'
  if (isBinary && !encodePgBinaryParameter(type.name, null))
    return 'PostgreSQL has no binary format for it'
  return formatCastType(type, dialect) === undefined ? 'no CAST can name the type' : undefined
}

interface AcceptedSpelling {
  readonly dialect: SqlDialect
  /** Undefined if no value of the type came back intact. */
  readonly type?: DeclaredType
  readonly cell?: Cell
}

/**
 * Finds the first dialect in which the endpoint accepts the type's first value, or else NULL. The
 * result is checked later.
 */
async function findAcceptedSpelling(
  { type, edges }: ProbedType,
  { subject, profile }: MatrixSessions,
): Promise<AcceptedSpelling | { readonly missing: string }> {
  const hasDuckTypes = profile.capabilities.has('duckdb-types')
  const isList = ({ id }: DuckType) => id === 'LIST' || id === 'ARRAY'
  if (!hasDuckTypes && 'child' in type && isList(type.child))
    return { missing: 'the server treats an array of arrays as one multidimensional array' }
  // An endpoint without DuckDB's types may use the same names for other types, such as FLOAT.
  const dialects = hasDuckTypes
    ? (['duckdb', 'postgres'] as const)
    : (['postgres', 'duckdb'] as const)
  let missing: string | undefined
  for (const dialect of dialects) {
    if (dialect === 'postgres' && formatCastType(type, dialect) === undefined) continue
    for (const value of [edges[0] ?? null, null]) {
      const [answer] = await queryValues(subject, SIMPLE, [
        { sql: formatTypedLiteral(value, type, dialect) },
      ])
      if (answer?.kind === 'value')
        return { dialect, type: answer.column.type, cell: answer.cells[0] }
      if (answer?.kind !== 'error') return { dialect }
      missing ??= summarizeOutcome(answer)
    }
  }
  return { missing: missing ?? 'no answer' }
}

type Sample = Awaited<ReturnType<typeof queryReferenceSamples>>[number]

async function queryReferenceSamples(
  reference: ProbeSession,
  type: DuckType,
  values: readonly ProbeValue[],
) {
  const name = formatCastType(type, 'duckdb')
  const text = 'CAST(v AS VARCHAR)'
  const items = values.map((value) => ({ sql: formatTypedLiteral(value, type, 'duckdb') }))
  const more = name === undefined ? [] : [text, `TRY_CAST(${text} AS ${name})`]
  const answers = await queryValues(reference, SIMPLE, items, more)
  return answers.flatMap((answer, at) => {
    if (answer.kind !== 'value') return []
    const [cell = null, text, read = null] = answer.cells
    // A value can be a parameter only if DuckDB's text of it casts back to the same value.
    const isReadBack = text !== undefined && stripCellTags(read) === stripCellTags(cell)
    const parameter = isReadBack ? { text, cell: read } : undefined
    return [{ value: values[at] ?? null, cell, parameter }]
  })
}

function stripCellTags(cell: Cell): Cell {
  return cell === null ? null : stripRawTextTags(cell)
}

interface AskedBatch {
  readonly way: TransferMethod
  readonly type: DuckType
  readonly spelling: AcceptedSpelling
  readonly sides: MatrixSessions
}

/**
 * Tests a batch of values. It is skipped if most values so far were rejected, since the rest would
 * be too.
 */
async function probeBatch(
  cell: MutableCell,
  samples: readonly Sample[],
  batch: AskedBatch,
): Promise<void> {
  const isRefused = cell.refused > cell.same + cell.lossy + cell.wrong
  if (cell.notApplicable !== undefined || isRefused) return
  const asked = samples.flatMap((sample) => {
    const item = buildProbeExpression(sample, batch)
    const expected = batch.way.of === 'result' ? sample.cell : (sample.parameter?.cell ?? null)
    return item ? [{ item, expected }] : []
  })
  const items = asked.map(({ item }) => item)
  const answers = await queryValues(batch.sides.subject, batch.way, items)
  for (const [at, { item, expected }] of asked.entries())
    recordJudgement(cell, item, judgeProbedValue(expected, answers[at] as ValueAnswer, batch))
}

function buildProbeExpression(
  { value, parameter }: Sample,
  { way, type, spelling: { dialect } }: AskedBatch,
): ProbeExpression | undefined {
  if (way.of === 'result') return { sql: formatTypedLiteral(value, type, dialect) }
  if (parameter === undefined) return undefined
  const sql = `CAST($1 AS ${formatCastType(type, dialect)})`
  // A value without a binary form would be sent as text instead.
  if (way.format === 'binary' && !encodePgBinaryParameter(type.name, parameter.text))
    return undefined
  // The target itself converts a BLOB and binary parameters to PostgreSQL's format.
  const isReady =
    dialect === 'duckdb' || way.format === 'binary' || getBaseTypeName(type) === 'BLOB'
  const text = isReady ? parameter.text : formatPostgresValue(value, parameter.text, type)
  return { sql, parameter: { type: type.name, text } }
}

function formatPostgresValue(value: ProbeValue, text: Cell, type: DuckType): Cell {
  if (text === null) return null
  const isArray = typeof value === 'object' && value !== null && !('sql' in value)
  return isArray && 'child' in type
    ? formatPostgresArray(value, type.child)
    : convertTextToDialect(text, type, 'postgres')
}

type Judgement =
  | { readonly kind: 'same' }
  | { readonly kind: 'lossy'; readonly because: string }
  | { readonly kind: 'refused'; readonly message: string }
  | ({ readonly kind: 'wrong' } & Omit<WrongValueExample, 'statement'>)

/**
 * Compares as a run does: exactly at first, then allowing for the protocol's losses and those that
 * the profile declares.
 */
function judgeProbedValue(
  expected: Cell,
  answer: ValueAnswer,
  { type, spelling, sides: { profile } }: AskedBatch,
): Judgement {
  const reference = expected ?? 'NULL'
  if (answer.kind !== 'value') {
    const isRefusal = answer.kind === 'error' || ('reason' in answer && answer.reason === 'timeout')
    if (isRefusal) return { kind: 'refused', message: summarizeOutcome(answer) }
    const hex = answer.kind === 'violation' && answer.hex !== '' ? answer.hex : undefined
    return { kind: 'wrong', reference, subject: summarizeOutcome(answer), hex }
  }
  const { cells, column } = answer
  const oids = profile.types.get(getBaseTypeName(type))?.oids ?? listDeclaredOids(spelling.type)
  const other = listDeclaredOids(column.type).find((oid) => oids.length > 0 && !oids.includes(oid))
  if (other !== undefined) {
    const [right, subject] = [`a column of OID ${oids.join(' or ')}`, `a column of OID ${other}`]
    return { kind: 'wrong', reference: right, subject }
  }
  const duckdb = { name: column.name, type: { kind: 'duckdb', name: type.name } } as const
  const left: Rows = { kind: 'rows', columns: [duckdb], rows: [[expected]] }
  const right: Rows = { kind: 'rows', columns: [column], rows: [cells] }
  const received = canonicalizeRows(right, left.columns)[0]?.[0] ?? null
  if (received === expected) return { kind: 'same' }
  const reduced = comparableRows(left, right, profile.types)
  if (reduced.reference[0]?.[0] === reduced.subject[0]?.[0])
    return { kind: 'lossy', because: reduced.ignored.map(({ because }) => because).join('; ') }
  return { kind: 'wrong', reference, subject: received ?? 'NULL' }
}

/** Returns the type's OID as a list. In-process targets have no OIDs. */
function listDeclaredOids(type: DeclaredType | undefined): readonly number[] {
  return type?.kind === 'pg' ? [type.oid] : []
}

/** How many wrong values a cell keeps, preferring short statements. The rest are only counted. */
const EXAMPLES_MAX = 3

function recordJudgement(cell: MutableCell, item: ProbeExpression, judgement: Judgement): void {
  cell[judgement.kind] += 1
  if (judgement.kind === 'lossy') cell.loss ??= { because: judgement.because }
  if (judgement.kind === 'refused') cell.message ??= judgement.message
  if (judgement.kind !== 'wrong') return
  const { kind: _, ...answers } = judgement
  cell.examples = [...cell.examples, { statement: printProbeQuery(item), ...answers }]
    .sort((one, other) => one.statement.length - other.statement.length)
    .slice(0, EXAMPLES_MAX)
}
