import type { AnyMismatch, MismatchCode, MismatchFacts } from '../core/mismatch-code.js'
import { severityRank, severityRankForOracle } from '../core/severity.js'
import { changesSchema } from '../sql/statement-classes.js'
import { statementKind } from '../sql/statement-kind.js'
import { listNamesAndTypes } from '../values/compare/states.js'
import type { EventMismatch, EventStep } from './events.js'
import {
  findPartialRows,
  findVerifiedStep,
  isEndlessPaging,
  isOtherValue,
} from './headline/behavior.js'
import { completeMismatch } from './headline/complete-mismatch.js'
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
  readonly mismatch: AnyMismatch &
    Pick<EventMismatch, 'mismatch' | 'stepIndex'> & { readonly subject?: string }
  readonly steps?: readonly Pick<EventStep, 'text' | 'outcomes'>[]
  readonly status?: string
  /** Set if triage has shown that a write left wrong rows. */
  readonly write?: { readonly facts?: MismatchFacts }
}

const HARMS_BY_SEVERITY: ReadonlyMap<number, Harm> = new Map([
  [severityRank('lost-commit'), 'Wrong results'],
  [severityRank('crash'), 'Crashes and hangs'],
  [severityRank('value'), 'Wrong results'],
  [severityRank('outcome'), 'Wrong errors or transaction state'],
  [severityRank('protocol'), 'Protocol'],
  [severityRank('type'), 'Types and formats'],
])

/** The anomalies that an oracle infers from the result of its own query. The server may only have evaluated that query wrongly. */
const INFERRED: readonly string[] = [
  'filter-count',
  'where-partition',
  'having-partition',
  'distinct-partition',
  'aggregate-partition',
  'constant-folding',
  'index-differs-from-scan',
  'pruned-differs-from-scan',
  'setting-changes-result',
  'setting-causes-error',
  'catalog-invariant',
  'node-unreadable',
] satisfies MismatchCode[]

/**
 * Whether a row or object was read plainly, and differs. Nothing else is called lost or corrupted data.
 * The oracle and the mismatch suffice, so triage can ask before any rerun.
 */
export function showsDamagedData(finding: Judged): boolean {
  const { oracle, mismatch, write } = finding
  if (write) return !write.facts?.isQueryOnly
  const { code = '', facts } = mismatch
  if (facts?.isQueryOnly || INFERRED.includes(code) || code === 'internal-error') return false
  const isOfData = severityRankForOracle(oracle, mismatch.mismatch) === severityRank('lost-commit')
  return isOfData ? !isWrongDefinition(finding) : mayBeWrongWrite(finding)
}

function getHarm(finding: Judged): Harm {
  const {
    oracle,
    mismatch: { mismatch, code, facts },
  } = finding
  if (showsDamagedData(finding)) return 'Lost or corrupted data'
  if (code === 'internal-error' || isEndlessPaging(facts)) return 'Crashes and hangs'
  if (findErrorRow(finding) !== undefined) return 'Wrong results'
  if (mismatch === 'value' && facts?.postgresRule === 'value-format' && !isOtherValue(facts))
    return 'Types and formats'
  // The client gets no error, and takes the response for its data.
  if (code === 'missing-result-set' || (code === 'missing-error' && facts?.actual))
    return 'Wrong results'
  if (code === 'missing-error' && findPartialRows(finding.mismatch.subject)) return 'Wrong results'
  // A kind from a later version ranks last.
  return HARMS_BY_SEVERITY.get(severityRankForOracle(oracle, mismatch)) ?? 'Types and formats'
}

/** Until triage has checked the table, missing or extra rows after a write count as wrong data. */
function mayBeWrongWrite({ mismatch, steps = [], status }: Judged): boolean {
  if (status !== 'unconfirmed' || mismatch.code !== 'wrong-row-count') return false
  const write = findVerifiedStep({ mismatch, steps })
  return write !== undefined && !changesSchema(statementKind(write.text))
}

/** Whether an object exists, and only a part of its definition that holds no data is different. */
function isWrongDefinition({ mismatch }: Judged): boolean {
  if (mismatch.code !== 'wrong-final-state') return false
  const { variant = '', expected, actual } = completeMismatch(mismatch).facts
  if ([expected, actual].includes('absent')) return false
  if (variant === 'columns') return listNamesAndTypes(expected) === listNamesAndTypes(actual)
  return ['index', 'macro', 'view', 'constraints'].includes(variant)
}

/** Returns 0 for the most harmful findings. */
export function rankHarm(finding: Judged): number {
  return HARMS.indexOf(getHarm(finding))
}

/** Within one class, missing rows and values come before altered ones, and wrong types before wrong formats. */
export function rankWithinHarm({ mismatch: { code, facts } }: Judged): number {
  if (facts?.cell) return facts.cell.actual === null ? 0 : 1
  return ['wrong-type-modifier', 'wrong-type-size', 'unexpected-result-set'].includes(code ?? '')
    ? 1
    : 0
}
