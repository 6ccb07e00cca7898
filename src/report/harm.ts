import type { AnyMismatch } from '../core/compat/mismatches.js'
import { upgradeMismatch } from '../core/compat/older-facts.js'
import type { StoredStep } from '../core/compat/upgrade.js'
import { severityRank, severityRankForOracle } from '../core/severity.js'
import { changesSchema } from '../sql/statement-classes.js'
import { statementKind } from '../sql/statement-kind.js'
import type { EventMismatch } from './events.js'
import { findVerifiedStep } from './headline/behavior.js'
import { findErrorRow } from './headline/error-row.js'

/** The classes by which every report sorts findings, the most harmful first. They do not affect the exit code. */
export const HARMS = [
  'Lost or corrupted data',
  'Crashes and hangs',
  'Wrong results',
  'Wrong errors or transaction state',
  'Protocol',
  'Types and formats',
] as const

type Harm = (typeof HARMS)[number]

interface Judged {
  readonly oracle: string
  readonly mismatch: AnyMismatch & Pick<EventMismatch, 'mismatch' | 'stepIndex'>
  readonly steps?: readonly (Partial<StoredStep> & { readonly text: string })[]
  readonly status?: string
  /** Set if triage has shown that a write left wrong rows. */
  readonly write?: unknown
}

const HARMS_BY_SEVERITY: ReadonlyMap<number, Harm> = new Map([
  [severityRank('lost-commit'), 'Lost or corrupted data'],
  [severityRank('crash'), 'Crashes and hangs'],
  [severityRank('value'), 'Wrong results'],
  [severityRank('outcome'), 'Wrong errors or transaction state'],
  [severityRank('protocol'), 'Protocol'],
  [severityRank('type'), 'Types and formats'],
])

function getHarm(finding: Judged): Harm {
  const {
    oracle,
    mismatch: { mismatch, code, facts },
    write,
  } = finding
  if (write || mayBeWrongWrite(finding)) return 'Lost or corrupted data'
  if (isWrongDefinition(finding) || findErrorRow(finding) !== undefined) return 'Wrong results'
  if (mismatch === 'value' && facts?.postgresRule === 'value-format') return 'Types and formats'
  // The client gets no error, and takes the response for its data.
  if (code === 'missing-result-set' || (code === 'missing-error' && facts?.actual))
    return 'Wrong results'
  // A kind from a later version ranks last.
  return HARMS_BY_SEVERITY.get(severityRankForOracle(oracle, mismatch)) ?? 'Types and formats'
}

/** Until triage has checked the table, missing or extra rows after a write count as wrong data. */
function mayBeWrongWrite({ mismatch, steps = [], status }: Judged): boolean {
  if (status !== 'unconfirmed' || mismatch.code !== 'wrong-row-count') return false
  const write = findVerifiedStep({ mismatch, steps })
  return write !== undefined && !changesSchema(statementKind(write.text))
}

/** Whether an object that holds no data exists, but is described differently. */
function isWrongDefinition({ mismatch }: Judged): boolean {
  if (mismatch.code !== 'wrong-final-state') return false
  const { variant = '', expected, actual } = upgradeMismatch(mismatch).facts
  return ['index', 'macro', 'view'].includes(variant) && ![expected, actual].includes('absent')
}

/** Returns 0 for the most harmful findings. */
export function rankHarm(finding: Judged): number {
  return HARMS.indexOf(getHarm(finding))
}

/** Within one class, missing rows and values come before altered ones, and wrong types before wrong formats. */
export function rankWithinHarm({ mismatch: { code, facts } }: Judged): number {
  if (facts?.cell) return facts.cell.actual === null ? 0 : 1
  return code === 'wrong-type-modifier' || code === 'unexpected-result-set' ? 1 : 0
}
