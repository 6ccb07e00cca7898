import { clipLine } from '../core/clip.js'
import { buildGap, type Gap } from '../core/gap.js'
import {
  type Evidence,
  type History,
  type StepRecord,
  summarizeAnswers,
  type Unrepeated,
} from '../core/history.js'
import type { DataEffect, MismatchFacts, ResponseClaim } from '../core/mismatch-code.js'
import { LOCATION } from '../core/mismatch-location.js'
import { listReplicas, type Replica } from '../core/replicas.js'
import type { StateContents } from '../core/state.js'
import {
  getObjectName,
  parseKey,
  ROWS_KEY,
  type StateReport,
  type TableRows,
  toRowsKey,
  VARYING_KEY,
} from '../core/state.js'
import type { ObjectSummary } from '../core/symptom.js'
import type { Mismatch } from '../core/verdict.js'
import { normalizeIdentifier, quoteString } from '../sql/identifiers.js'
import { listDifferingObjects } from '../values/compare/states.js'
import { diffRows } from './rows/row-diff.js'
import { compareColumns, omitColumns } from './table-columns.js'
import { addViolations, compareVaryingTables, type VaryingTable } from './varying/tables.js'

const OBJECTS_SHOWN_MAX = 20
const ROWS_SHOWN_MAX = 5
const CELL_LENGTH_MAX = 120

/** Two final states, and the keys of the objects that differ between them. */
export interface StateDifference {
  readonly kind: 'state' | 'nodes'
  readonly left: Replica
  readonly right: Replica
  readonly keys: readonly string[]
  /** The columns that are not compared, by table. */
  readonly excused?: Unrepeated['columns']
  /** The objects that differ, but may do so only because of a wrong outcome. */
  readonly undetermined?: readonly string[]
  /** The objects that equal the reference's own, and contradict only what the server's responses claimed. */
  readonly contradicting?: { readonly keys: readonly string[]; readonly claim: ResponseClaim }
  /** The tables whose varying columns were compared. */
  readonly varying?: readonly VaryingTable[]
  /** For two nodes, the states of all nodes. */
  readonly replicas?: readonly Replica[]
  /** For two nodes, what shows which of them is right. Behind an entry point, `left` is just any node. */
  readonly arbiter?: Replica | 'none'
}

/** Returns the first node's state of each history, with the points that both have. Empty if either was not read. */
export function listComparableStates(one: History, other: History): readonly StateReport[] {
  const [[left], [right]] = [one.state, other.state]
  if (left?.kind !== 'state' || right?.kind !== 'state') return []
  return [keepReadBy(other, left), keepReadBy(one, right)]
}

/** Drops the earlier objects that the other side did not read. */
function keepReadBy(
  { statePoints = [], tableReads = [] }: History,
  state: StateReport,
): StateReport {
  const reads = Map.groupBy(
    tableReads.filter((one) => !one.skipped && !one.failed),
    ({ point }) => point,
  )
  const isRead = (key: string): boolean => {
    const { point } = parseKey(key)
    if (point === undefined || statePoints.includes(point)) return true
    const tables = key.startsWith(ROWS_KEY) ? reads.get(point)?.[0]?.tables : undefined
    return tables?.some((table) => key.toLowerCase().endsWith(`.${table}`)) === true
  }
  return { ...state, objects: new Map([...state.objects].filter(([key]) => isRead(key))) }
}

/** Compares the reference with the node that the case wrote through. Undefined if either could not be read. */
export function compareWithReference(evidence: Evidence): StateDifference | undefined {
  const { reference, subject } = evidence
  const own = compareStates(evidence)
  const { asAnswered } = reference
  if (!own || !asAnswered || asAnswered.answers !== summarizeAnswers(subject)) return own
  const answered = compareStates({ ...evidence, reference: asAnswered.run })
  if (!answered) return own
  const stable = compareStates({
    ...evidence,
    reference: asAnswered.run,
    unrepeated: asAnswered.unrepeated,
  })
  const isOpen = (key: string): boolean => asAnswered.undetermined.includes(getObjectName(key))
  // A caller hides an object by removing it from both sides.
  const isShown = (key: string): boolean => own.left.objects.has(key) || own.right.objects.has(key)
  const keys = answered.keys.filter((key) => stable?.keys.includes(key) && isShown(toRowsKey(key)))
  return {
    ...answered,
    right: addUnsentRows(answered.right, own.left),
    keys: keys.filter((key) => !isOpen(key)),
    excused: answered.excused ?? stable?.excused,
    undetermined: keys.filter(isOpen),
    contradicting: {
      keys: keys.filter((key) => !own.keys.includes(key)),
      claim: findResponseClaim(evidence, asAnswered.diverged),
    },
  }
}

function findResponseClaim(evidence: Evidence, diverged: readonly number[]): ResponseClaim {
  const isOnlyOnSubject = (test: (record: StepRecord) => boolean): boolean =>
    diverged.some((at) => {
      const [expected, actual] = [evidence.reference.records[at], evidence.subject.records[at]]
      return expected && actual && test(actual) && !test(expected)
    })
  if (isOnlyOnSubject(({ status }) => status === 'E')) return 'failed-transaction'
  const hasError = ({ outcomes }: StepRecord) => outcomes.some(({ kind }) => kind === 'error')
  return isOnlyOnSubject(hasError) ? 'failed-statement' : 'success'
}

function compareStates(evidence: Evidence): StateDifference | undefined {
  const { reference, subject, unrepeated, concurrent } = evidence
  const [left, right] = listComparableStates(reference, subject)
  if (!left || !right) return undefined
  const excused = unrepeated?.columns
  const keys = listDifferingObjects([left, right]).filter((key) =>
    excused?.has(key)
      ? compareColumns(key, [left, right], excused.get(key))?.parts.size !== 0
      : !unrepeated?.objects.includes(key),
  )
  const varying = concurrent ? [] : compareVaryingTables([left, right], evidence)
  const wrong = varying.filter(({ violations }) => violations.length > 0)
  return {
    kind: 'state',
    ...addViolations({ left, right }, wrong),
    keys: [...keys, ...wrong.map(({ key }) => key)].filter((key) => !isTainted(key, subject)),
    excused,
    varying,
  }
}

/** After a write that acted on old rows, its objects differ from those of the reference's own run. */
export function isTainted(key: string, { staleReply }: History): boolean {
  const { tainted } = staleReply ?? {}
  if (!tainted || parseKey(key).point !== undefined) return false
  return tainted.isEverything || tainted.names.includes(normalizeIdentifier(getObjectName(key)))
}

/** A server sends only the rows of the tables that differ from the reference's own run. */
export function addUnsentRows<T extends StateContents>(state: T, expected: StateContents): T {
  const same = [...(expected.tables ?? [])].filter(
    ([key]) => expected.objects.get(key) === state.objects.get(key),
  )
  return { ...state, tables: new Map([...same, ...(state.tables ?? [])]) }
}

/** Lists the parts of the final state that are not compared, because they have more than one right value. */
export function listVaryingState(difference: StateDifference, evidence: Evidence): Gap[] {
  const because = 'its contents depend on a statement with a wrong outcome'
  return [
    ...(difference.undetermined ?? []).map((key) => buildGap('masked', 'statement', key, because)),
    ...listUnrepeatedState(
      difference,
      evidence.unrepeated ?? evidence.reference.asAnswered?.unrepeated,
    ),
  ]
}

function listUnrepeatedState(
  { left, right, excused }: StateDifference,
  unrepeated: Unrepeated | undefined,
): Gap[] {
  const because = 'the final state of the reference is nondeterministic'
  return (unrepeated?.objects ?? []).flatMap((key) => {
    if (key.startsWith(VARYING_KEY)) return buildGap('nondeterministic', 'cell', key, because)
    // A streamed file remembers tables that it has dropped since.
    if (!left.objects.has(key) && !right.objects.has(key)) return []
    const names = excused?.get(key)
    if (!names || !compareColumns(key, [left, right], names)?.columns)
      return buildGap('nondeterministic', 'statement', key, because)
    return names.map((name) =>
      buildGap('nondeterministic', 'column', `column ${name} of ${key}`, because),
    )
  })
}

/** Compares the first node with each of the others, and returns the pairs that differ. */
export function compareNodes({ reference, subject }: Evidence): readonly StateDifference[] {
  const all = listReplicas(subject.state)
  // An entry point stands for any of its nodes, so a finding should name the nodes themselves.
  const [left, ...others] = subject.target.topology?.hasEntry
    ? [...all.slice(1), ...all.slice(0, 1)]
    : all
  if (!left) return []
  const [expected] = reference.state
  const isUnknown = subject.target.topology?.hasEntry ? 'none' : undefined
  const arbiter = expected?.kind === 'state' ? expected : isUnknown
  const replicas = subject.target.topology?.hasEntry ? all.slice(1) : all
  return others.flatMap((right): StateDifference | [] => {
    const keys = listDifferingObjects([left, right])
    return keys.length > 0 ? { kind: 'nodes', left, right, keys, replicas, arbiter } : []
  })
}

export function listStateDifferences(
  evidence: Evidence,
  kind: StateDifference['kind'],
): readonly StateDifference[] {
  return kind === 'nodes' ? compareNodes(evidence) : [compareWithReference(evidence) ?? []].flat()
}

/** Builds the mismatch, which shows the definitions and rows that differ. The first object that was read plainly names it. */
export function buildStateMismatch(difference: StateDifference): Mismatch {
  const { kind, keys, excused, contradicting, ...states } = difference
  const [left, right] = [hideColumns(states.left, excused), hideColumns(states.right, excused)]
  const plain = keys.filter((key) => !differsOnlyInDigest(key, left, right))
  const isQueryOnly = plain.length === 0
  const [first = ''] = dropRepeatedKeys(isQueryOnly ? keys : plain)
  const { key: unqualified, point } = parseKey(first)
  const [variant, name] = unqualified.split(/:(.*)/s)
  const isUnreplicated = kind === 'nodes' && hasTables(left) !== hasTables(right)
  const detail = isUnreplicated ? (hasTables(left) ? right : left).node : undefined
  const [one, other] = [findRows(first, left), findRows(first, right)]
  const row = one && other && (subtractRows(one, other)[0] ?? subtractRows(other, one)[0])
  const objects = {
    expected: listShownKeys(keys).map((key) => summarizeObject(key, left, right)),
    actual: listShownKeys(keys).map((key) => summarizeObject(key, right, left)),
  }
  return {
    kind: 'mismatch',
    mismatch: kind,
    code: kind === 'nodes' ? 'nodes-diverge' : 'wrong-final-state',
    // `detail` is a node that has none of the tables.
    facts: {
      variant,
      name,
      nodes: [left.node, right.node],
      objects,
      effect: findEffect(first, difference),
      ...listAlikeNodes(first, difference),
      ...(detail && { detail }),
      ...(isQueryOnly && { isQueryOnly }),
      ...(contradicting?.keys.includes(first) && { despite: contradicting.claim }),
    },
    stepIndex: undefined,
    summary: `${first} differs between ${left.node} and ${right.node}`,
    reference: [left.node, ...objects.expected.map(formatObject)].join('\n'),
    subject: [right.node, ...objects.actual.map(formatObject)].join('\n'),
    ignored: [],
    ...((row || point !== undefined) && { [LOCATION]: { row, point } }),
  }
}

/** Whether both states have the table with the same number of rows, and no row that was read differs. */
function differsOnlyInDigest(key: string, left: Replica, right: Replica): boolean {
  const [one, other] = [left, right].map(({ objects }) => objects.get(key)?.split(' ', 1)[0])
  if (!key.startsWith(ROWS_KEY) || one === undefined || one !== other) return false
  return !findRows(key, left) || !findRows(key, right) || hasEqualRows(key, { left, right })
}

/** Whether both states have the table, its rows were read, and they are the same. */
export function hasEqualRows(
  key: string,
  { left, right }: Pick<StateDifference, 'left' | 'right'>,
): boolean {
  if (!key.startsWith(ROWS_KEY) || !left.objects.has(key) || !right.objects.has(key)) return false
  return hasSameRows(findRows(key, left), findRows(key, right))
}

function findEffect(key: string, { left, right, arbiter }: StateDifference): DataEffect {
  // An absent object counts as less than an empty table.
  const measure = (state: Replica): number => {
    const digest = state.objects.get(key)
    if (digest === undefined) return -1
    if (!key.startsWith(ROWS_KEY)) return 0
    return findRows(key, state)?.rows.length ?? Number.parseInt(digest, 10)
  }
  const surplus = measure(right) - measure(left)
  if (!surplus) return 'changed'
  if (arbiter === 'none') return 'missing'
  const isLeftWrong = arbiter !== undefined && measure(arbiter) === measure(right)
  return surplus > 0 === isLeftWrong ? 'missing' : 'extra'
}

function listAlikeNodes(
  key: string,
  { left, right, replicas = [] }: StateDifference,
): Pick<MismatchFacts, 'alikeNodes'> {
  const alikeNodes = [left, right].map((one) =>
    replicas
      .filter(({ node, objects }) => node !== one.node && objects.get(key) === one.objects.get(key))
      .map(({ node }) => node),
  )
  return alikeNodes.flat().length > 0 ? { alikeNodes } : {}
}

/** Keeps one key for each object. Those of the final state come first. */
export function dropRepeatedKeys(keys: readonly string[]): readonly string[] {
  const all = new Set([...keys.filter((key) => parseKey(key).point === undefined), ...keys])
  return [...Map.groupBy([...all], (key) => parseKey(key).key).values()].flatMap(
    ([key]) => key ?? [],
  )
}

/** Removes the excused columns from the rows, so that a finding shows only the rows that are wrong. */
function hideColumns(state: Replica, excused: StateDifference['excused']): Replica {
  const tables = new Map(state.tables)
  for (const [key, table] of tables) tables.set(key, omitColumns(table, excused?.get(key)))
  return { ...state, tables }
}

export function hasTables({ objects }: Replica): boolean {
  return [...objects.keys()].some((key) => key.startsWith(ROWS_KEY))
}

function listShownKeys(keys: readonly string[]): readonly string[] {
  return dropRepeatedKeys(keys).slice(0, OBJECTS_SHOWN_MAX)
}

/** Returns the two sides of a mismatch with digests in place of rows, which is how known differences identify it. */
export function formatStoredSides(mismatch: Mismatch, evidence: Evidence): readonly string[] {
  const difference =
    mismatch.code === 'nodes-diverge'
      ? compareNodes(evidence).find(({ right }) => right.node === mismatch.facts?.nodes?.[1])
      : mismatch.code === 'wrong-final-state' && compareWithReference(evidence)
  if (!difference) return [mismatch.reference, mismatch.subject]
  const { left, right, keys } = difference
  return [left, right].map(({ node, objects }) =>
    [node, ...listShownKeys(keys).map((key) => `${key}: ${objects.get(key) ?? 'absent'}`)].join(
      '\n',
    ),
  )
}

/** Returns an object's definition, or a table's row count with the rows that the other state lacks. */
function summarizeObject(key: string, own: Replica, other: Replica): ObjectSummary {
  const [kind = '', name = ''] = key.split(/:(.*)/s)
  const digest = own.objects.get(key)
  const description = digest ?? 'absent'
  const plain = { kind, name, description, extraCount: 0, extraRows: [], columns: [] }
  if (digest === undefined) return plain
  if (key.startsWith(VARYING_KEY)) return { ...plain, ...formatRows(own.tables?.get(key)) }
  if (!key.startsWith(ROWS_KEY)) return plain
  // The table may hold only the rows of one combination.
  const total = Number.parseInt(digest, 10)
  const count = `${total} ${total === 1 ? 'row' : 'rows'}`
  if (differsOnlyInDigest(key, own, other)) {
    const sum = / rows (.*)/s.exec(digest)?.[1]
    return sum ? { ...plain, description: `${count}, with the digest ${quoteString(sum)}` } : plain
  }
  const [table, otherTable] = [findRows(key, own), findRows(key, other)]
  if (!table || !otherTable) return plain
  const rows = subtractRows(table, otherTable)
  const extra = rows.length > 0 && formatRows({ ...table, rows }, subtractRows(otherTable, table))
  return { ...plain, description: count, extraCount: rows.length, ...extra }
}

/** `others` are the rows that are printed in their place for the other state. */
function formatRows(
  { columns = [], rows = [] }: Partial<TableRows> = {},
  others: TableRows['rows'] = [],
): Pick<ObjectSummary, 'columns' | 'extraRows'> {
  const extraRows = rows
    .slice(0, ROWS_SHOWN_MAX)
    .map((row, at) => row.map((cell, column) => formatCell(cell, others[at]?.[column])).join(' | '))
  return { columns, extraRows }
}

/** Recorded suites hash this text. */
function formatObject(object: ObjectSummary): string {
  const { kind, name, description, extraCount, columns, extraRows } = object
  const heading = `${kind}:${name}: ${description}${extraCount > 0 ? `, ${extraCount} only here` : ''}`
  const hasRows = extraCount > 0 || (`${kind}:` === VARYING_KEY && description !== 'absent')
  return [heading, ...(hasRows ? [columns.join(' | '), ...extraRows] : [])].join('\n| ')
}

/** Undefined if the table has rows that were not read. */
export function findRows(key: string, { objects, tables }: Replica): TableRows | undefined {
  const isEmpty = Number.parseInt(objects.get(key) ?? '0', 10) === 0
  return isEmpty ? { columns: [], rows: [] } : tables?.get(key)
}

/** Subtracts as multisets, so that a duplicated row is shown. */
export function subtractRows(table: TableRows, other: TableRows): TableRows['rows'] {
  const diff = diffRows(table.rows, other.rows, false)
  if (diff.kind !== 'content') return []
  return diff.onlyReference.toSorted((a, b) => ROW_ORDER.compare(a.join(), b.join()))
}

export function hasSameRows(one: TableRows | undefined, other: TableRows | undefined): boolean {
  return !!one && !!other && diffRows(one.rows, other.rows, false).kind === 'same'
}

const ROW_ORDER = new Intl.Collator('en', { numeric: true })

/** A long cell starts near its first difference from `other`, so that the two never look the same. */
function formatCell(whole: string | null, other?: string | null): string {
  if (whole === null) return 'NULL'
  let same = 0
  while (other && other !== whole && whole[same] === other[same]) same += 1
  const cell = same > CELL_LENGTH_MAX / 2 ? `…${whole.slice(same - CELL_LENGTH_MAX / 4)}` : whole
  const text = /^(?:NULL)?$|^\s|\s$|\|/.test(cell) ? quoteString(cell) : cell
  return clipLine(text.replaceAll('\n', '\\n'), CELL_LENGTH_MAX)
}
