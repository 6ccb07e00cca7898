import type { CheckRecord, Outcome } from '../../src/building-blocks.js'

export interface InvariantViolation {
  readonly invariant: string
  readonly snapshot: string | undefined
  readonly detail: string
  /** The qualifier of the catalog's table names. */
  readonly about: string
  readonly after: number
  readonly session: string
}

interface UnansweredCheck {
  readonly record: CheckRecord
  readonly because: string
}

export interface CheckResults {
  readonly violations: readonly InvariantViolation[]
  readonly unanswered: readonly UnansweredCheck[]
  readonly answered: number
}

/** Reads one side's check results, and compares each version's contents with its earlier contents. */
export function readChecks(checks: readonly CheckRecord[]): CheckResults {
  const records = checks.filter(({ check }) => check.oracle === 'catalog-invariants')
  const direct = records.flatMap((record) =>
    record.check.label === 'versions' ? [] : readViolations(record),
  )
  const violations = [...direct, ...findChangedVersions(records)]
  return {
    violations: violations.sort((a, b) => a.after - b.after),
    unanswered: records.flatMap((record) => toUnansweredCheck(record) ?? []),
    answered: records.filter(({ outcome }) => outcome?.kind === 'rows').length,
  }
}

function readViolations({ check, outcome }: CheckRecord): readonly InvariantViolation[] {
  if (outcome?.kind !== 'rows') return []
  const { about, after, session } = check
  return outcome.rows.map(([invariant, snapshot, detail]) => ({
    invariant: invariant ?? '',
    snapshot: snapshot ?? undefined,
    detail: detail ?? '',
    about,
    after,
    session,
  }))
}

function toUnansweredCheck(record: CheckRecord): UnansweredCheck | undefined {
  const { outcome } = record
  if (outcome?.kind === 'rows') return undefined
  return {
    record,
    because: outcome ? explainMissingRows(outcome) : 'its session was closed or in a transaction',
  }
}

function explainMissingRows(outcome: Outcome): string {
  switch (outcome.kind) {
    case 'error':
      return `it failed with an error of class ${outcome.errorClass}`
    case 'unknown':
      return `it got no response: ${outcome.reason}`
    default:
      return 'the response has no rows'
  }
}

/** A table as one version showed it. `rows` is `?` if the metadata does not give the count. */
interface Shown {
  readonly rows: string
  readonly name: string
}

interface Version {
  counters: string | undefined
  readonly tables: Map<string, Shown>
}

/**
 * A version's contents must never change until it expires. Each result, from any node, is compared
 * with the first.
 */
function findChangedVersions(records: readonly CheckRecord[]): readonly InvariantViolation[] {
  const first = new Map<string, Version>()
  return records.flatMap((record) => {
    const at = record.check
    return [...parseSnapshotVersions(record)].flatMap(([snapshot, now]) => {
      const key = `${at.about}\n${snapshot}`
      const before = first.get(key)
      if (!before) first.set(key, now)
      if (!before) return []
      const where = { snapshot, about: at.about, after: at.after, session: at.session }
      return diffVersions(before, now).map((found) => ({ ...found, ...where }))
    })
  })
}

function parseSnapshotVersions({ check, outcome }: CheckRecord): ReadonlyMap<string, Version> {
  const versions = new Map<string, Version>()
  if (check.label !== 'versions' || outcome?.kind !== 'rows') return versions
  for (const [kind, snapshot, detail] of outcome.rows) {
    const version = versions.getOrInsertComputed(snapshot ?? '', () => ({
      counters: undefined,
      tables: new Map(),
    }))
    if (kind === 'counters') version.counters = detail ?? ''
    else {
      const [, id = '', rows = '', name = ''] = /^(\S+) (\S+) (.*)$/s.exec(detail ?? '') ?? []
      version.tables.set(id, { rows, name })
    }
  }
  return versions
}

type VersionDifference = Pick<InvariantViolation, 'invariant' | 'detail'>

function diffVersions(before: Version, now: Version): readonly VersionDifference[] {
  const ids = new Set([...before.tables.keys(), ...now.tables.keys()])
  const tables = [...ids].flatMap((id) => diffTableVersions(id, before, now))
  if (before.counters === now.counters) return tables
  const detail = `its counters were ${before.counters} and are ${now.counters}`
  return [{ invariant: 'B2', detail }, ...tables]
}

function diffTableVersions(
  id: string,
  before: Version,
  now: Version,
): readonly VersionDifference[] {
  const [then, later] = [before.tables.get(id), now.tables.get(id)]
  if (!then || !later) {
    const detail = then ? `it no longer shows table ${id}` : `it shows table ${id} as well`
    return [{ invariant: 'B1', detail }]
  }
  const named = then.name === later.name ? [] : [`was named ${then.name} and is ${later.name}`]
  const isKnown = then.rows !== '?' && later.rows !== '?'
  const counted =
    isKnown && then.rows !== later.rows ? [`had ${then.rows} rows and has ${later.rows}`] : []
  return [...named, ...counted].map((what) => ({ invariant: 'B1', detail: `table ${id} ${what}` }))
}
