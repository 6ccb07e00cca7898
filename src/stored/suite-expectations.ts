import { type Plan, statementAt } from '../core/plan.js'

/** The fields of a recorded check that migrations read or write. */
interface StoredCheck {
  readonly section: string
  readonly name: string
  readonly status: 'pass' | 'fail' | 'unstable' | 'optional'
  readonly digest?: string
  readonly parts?: ReadonlyMap<string, string | undefined>
  readonly isIncomplete?: true
}

/**
 * Converts the checks of an `expectations 1` to `4` file, by their ids, to the current form. Format 1 has no
 * symptoms, format 2 no columns of varying tables, and format 3 no failure rates. Absent details stay absent.
 */
export function migrateExpectations<Check extends StoredCheck>(
  checks: ReadonlyMap<string, Check>,
  format: number,
  plan: Plan,
): ReadonlyMap<string, Check> {
  const copies = new Set(
    [...checks.values()].filter((one) => isFailedCopy(one, plan)).map(({ section }) => section),
  )
  const migrate = (one: Check): Check => {
    if (one.status === 'pass') return copies.has(one.section) ? { ...one, status: 'optional' } : one
    return format <= 2 && one.status !== 'optional' ? migrateEarlyFailure(one, format) : one
  }
  return new Map([...checks].map(([id, one]) => [id, migrate(one)]))
}

/** The guard withholds a COPY that the server does not implement, so the checks of such a step may not execute. */
function isFailedCopy({ section, name, status }: StoredCheck, plan: Plan): boolean {
  if (status === 'pass' || status === 'optional') return false
  if (name !== 'succeeds' && name !== 'protocol') return false
  const sent = statementAt(plan, Number(/^step (\d+)/.exec(section)?.[1]) - 1)
  return sent !== undefined && (sent.delivery === 'copy' || /\bCOPY\b/i.test(sent.sql))
}

const TABLE_CHECK = /^(?:object|nodes):rows:/
const ERROR_CHECK = /^(?:succeeds|outcome|error-class|other:)/

function migrateEarlyFailure<Check extends StoredCheck>(one: Check, format: number): Check {
  const isAnomaly = one.section.startsWith('oracle ')
  // Format 1 has the same digest for all wrong results of an anomaly.
  if (format === 1 && isAnomaly) return { ...one, digest: undefined }
  // Nothing says which columns of a varying table were wrong, so the line excuses none.
  if (one.digest === undefined && TABLE_CHECK.test(one.name))
    return { ...one, parts: new Map(), isIncomplete: true }
  // The symptoms do not say whether an error was an internal one.
  const mayBeInternal = ERROR_CHECK.test(one.name) || one.name.includes('internal-error')
  return format === 2 && mayBeInternal ? { ...one, isIncomplete: true } : one
}
