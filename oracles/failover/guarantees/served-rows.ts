import { type AnsweredWrite, isInWrittenTable, type Row } from '../../../src/building-blocks.js'

/** How the rows of a read contradict the writes. */
export interface WrongRows {
  /** `unwritten`: a row that no write produced. `gap`: not a prefix of the writes. `missing`: too short a prefix. */
  readonly kind: 'unwritten' | 'gap' | 'missing'
  readonly expected: string
  readonly found: string
}

/** The writes whose effect a read shows or lacks, each with a row that proves it. Other writes left no trace. */
export interface ShownWrites {
  readonly applied: ReadonlyMap<AnsweredWrite, string>
  readonly absent: ReadonlyMap<AnsweredWrite, string>
  /** A row that no sequence of the writes produces. */
  readonly unwritten: string | undefined
}

interface Version {
  readonly write: AnsweredWrite
  readonly value: string | null
}

/**
 * Works out which writes a read shows. Only one session writes each row, updates only increase its value, and keys are not
 * reused, so a value identifies its write. A missing row proves nothing if it was ever deleted.
 */
export function findShownWrites(
  rows: readonly Row[],
  writes: readonly AnsweredWrite[],
): ShownWrites {
  const versions = listVersions(writes)
  const found = new Map<string, string | null>()
  let unwritten: string | undefined
  for (const row of rows) {
    const [key = null, value = null, table] = row
    const version = versions.get(key ?? '')?.find((one) => value !== null && one.value === value)
    if (!version) unwritten ??= `the row ${key} | ${value}`
    else if (!isInWrittenTable(row, version.write))
      unwritten ??= `the row ${key} in the wrong table, ${table}`
    else if (found.has(key ?? '')) unwritten ??= `the row ${key} twice`
    found.set(key ?? '', value)
  }
  const [applied, absent] = [new Map<AnsweredWrite, string>(), new Map<AnsweredWrite, string>()]
  for (const [key, own] of versions) {
    const shown = found.get(key) ?? null
    const last = own.findIndex(({ value }) => value === shown)
    if (shown === null && last >= 0) continue
    // A value that was never written does not say which writes were applied.
    if (shown !== null && last < 0) continue
    for (const [at, { write }] of own.entries()) (at <= last ? applied : absent).set(write, key)
  }
  return { applied, absent, unwritten }
}

function listVersions(writes: readonly AnsweredWrite[]): ReadonlyMap<string, readonly Version[]> {
  const versions = new Map<string, Version[]>()
  for (const write of writes) {
    if (write.expected.kind !== 'changes' || write.end === 'refused') continue
    for (const { key, after } of write.expected.rows)
      versions.getOrInsert(key, []).push({ write, value: after })
  }
  return versions
}

/** Checks that a read is a consistent prefix of the writes, and has those acknowledged before `requiredNs`, if that is set. */
export function findWrongRows(
  shown: ShownWrites,
  requiredNs: bigint | undefined,
): readonly WrongRows[] {
  const { unwritten } = shown
  const absent = findAbsentWrites(shown, requiredNs)
  const expected = 'only rows that clients wrote, each once'
  return [
    ...(unwritten === undefined
      ? []
      : [{ kind: 'unwritten', expected, found: unwritten } as const]),
    ...(absent ? [absent] : []),
  ]
}

/** Missing writes usually leave a gap too, so only one of the two is reported. */
function findAbsentWrites(
  { applied, absent }: ShownWrites,
  requiredNs: bigint | undefined,
): WrongRows | undefined {
  const lacking = [...absent]
    .filter(([{ end }]) => end === 'done')
    .sort(([a], [b]) => Number(a.request.completedNs - b.request.completedNs))
  const missing = lacking.filter(
    ([{ request }]) => requiredNs !== undefined && request.completedNs < requiredNs,
  )
  if (missing[0]) {
    const found = `${missing.length} acknowledged writes are missing, the first being ${describeWrite(missing[0])}`
    return { kind: 'missing', expected: 'every write that was acknowledged by then', found }
  }
  const expected = 'a state that the cluster had at some moment'
  const torn = [...absent].find(([write]) => applied.has(write))
  if (torn)
    return {
      kind: 'gap',
      expected,
      found: `${describeWrite(torn)} is missing, but its other rows are present`,
    }
  const [first] = lacking
  const later = first && [...applied].find(([write]) => precedes(first[0], write))
  if (!first || !later) return undefined
  return {
    kind: 'gap',
    expected,
    found: `${describeWrite(first)} is missing, but the later ${describeWrite(later).replace('the ', '')} is present`,
  }
}

function precedes(a: AnsweredWrite, b: AnsweredWrite): boolean {
  const isSameRequest = a.request === b.request
  return isSameRequest ? a.at < b.at : a.request.completedNs < b.request.invokedNs
}

function describeWrite([{ session }, key]: readonly [AnsweredWrite, string]): string {
  return `the write of row ${key} by ${session}`
}
