import type { Evidence } from '../core/history.js'
import type { MismatchCode, PostgresRule } from '../core/mismatch-code.js'
import { statementAt } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import type { Mismatch } from '../core/verdict.js'
import { isCopyFromStdin } from '../sql/copy-from-stdin.js'
import { splitStatements } from '../sql/split.js'

const RULES: Readonly<Partial<Record<MismatchCode, PostgresRule>>> = {
  'wrong-tag': 'command-tag',
  'wrong-status': 'transaction-status',
  'wrong-column-type': 'type-oid',
  'wrong-type-modifier': 'type-oid',
  'wrong-type-size': 'type-oid',
  'lost-precision': 'type-oid',
  'sqlstate-internal': 'sqlstate',
  'sqlstate-unsupported': 'sqlstate',
  'sqlstate-shared': 'sqlstate',
  'sqlstate-missing': 'sqlstate',
  'protocol-violation': 'message-flow',
  'unrequested-binary': 'message-flow',
  'misdescribed-format': 'message-flow',
  // DuckDB itself returns a result set, such as Count, for every statement.
  'unexpected-result-set': 'message-flow',
  'missing-results': 'batch',
}

/** The profiles of targets that goldeneye reaches through DuckDB's own API. */
const NATIVE_PROFILES: ReadonlySet<string> = new Set(['duckdb', 'ducklake', 'quack'])

/** Adds the PostgreSQL rule from which the expected result follows, if DuckDB is compared with a PostgreSQL endpoint. */
export function addPostgresRule(
  mismatch: Mismatch,
  evidence: Evidence,
  profile: Profile,
): Mismatch {
  const { reference, subject } = evidence
  if (!NATIVE_PROFILES.has(reference.target.profile) || NATIVE_PROFILES.has(subject.target.profile))
    return mismatch
  const postgresRule =
    (mismatch.code && RULES[mismatch.code]) ?? findImitatedRule(mismatch, evidence, profile)
  return postgresRule ? { ...mismatch, facts: { postgresRule, ...mismatch.facts } } : mismatch
}

function findImitatedRule(
  { mismatch, stepIndex = -1 }: Mismatch,
  { plan, reference, subject }: Evidence,
  profile: Profile,
): PostgresRule | undefined {
  const sent = statementAt(plan, stepIndex)
  if (!sent || mismatch === 'crash' || mismatch === 'hang') return undefined
  if (splitStatements(sent.sql).some(({ text }) => isCopyFromStdin(text))) return 'copy'
  const [expected = [], actual = []] = [reference, subject].map(
    ({ records }) => records[stepIndex]?.outcomes,
  )
  // The sides agree on every statement that both executed, and differ in which statements they skipped.
  const isPrefix = expected.every(({ kind }, at) => kind === (actual[at]?.kind ?? kind))
  if (mismatch === 'outcome' && isPrefix && expected.length !== actual.length) return 'batch'
  const session = plan.sessions.find(({ name }) => name === subject.records[stepIndex]?.session)
  const isTranslated =
    sent.postgres !== undefined && (profile.sql === 'postgres' || session?.driver)
  return isTranslated ? 'translated-sql' : undefined
}
