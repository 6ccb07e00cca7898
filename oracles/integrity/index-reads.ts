import {
  buildInternalError,
  type CheckRecord,
  defineOracle,
  distinctBy,
  type Evidence,
  LOCATION,
  type Mismatch,
  verdictOf,
} from '../../src/building-blocks.js'
import { sampleEvenly } from '../contradictions/contradiction-oracle.js'
import { failOnAnyRow } from '../contradictions/rule.js'
import { endWithCheck, INTEGRITY_FEATURE, listCheckRecords, listInPlan } from './in-plan.js'
import { listLookups, ORACLE } from './index-lookups.js'

const CHECKS_MAX = 24
const CODE = 'index-differs-from-scan'
const findDifference = failOnAnyRow(CODE, 'an index lookup and a scan find different rows')

export const indexReads = defineOracle({
  name: ORACLE,
  summary: 'A lookup in an index finds as many rows as a full scan does.',
  judgesSubjectAlone: true,
  reportsUpstream: true,
  mayMissCanary: true,
  checksFollowPlan: true,
  asksSubjectFirst: true,
  checks: (plan, _, isAlone) => {
    const isWanted = !plan.clients && (isAlone || plan.features.includes(INTEGRITY_FEATURE))
    return isWanted && listInPlan(ORACLE, plan).length === 0
      ? sampleEvenly(listLookups(plan), CHECKS_MAX)
      : []
  },
  askInPlan: (evidence) => {
    const check = listFailures(evidence)[0]?.check
    const isShown = listInPlan(ORACLE, evidence.plan).length > 0
    return check && !isShown ? [endWithCheck(evidence.plan, check)] : []
  },
  appliesTo: (evidence) => listResults(evidence).length + listLostEntries(evidence).length > 0,
  judge: (evidence) => verdictOf([...listLostEntries(evidence), ...listMismatches(evidence)]),
})

const LOST_ENTRY = 'Failed to delete all rows from index'

/** DuckDB calls this invalid input, but no statement is at fault if an index lacks a row of its table. */
function listLostEntries({ subject }: Evidence): readonly Mismatch[] {
  return subject.records.flatMap(({ stepIndex, outcomes }) => {
    const last = outcomes.at(-1)
    const isLost =
      last?.kind === 'error' &&
      last.errorClass === 'invalid-input' &&
      last.message.includes(LOST_ENTRY)
    return isLost ? buildInternalError(last, stepIndex, LOST_ENTRY) : []
  })
}

function listMismatches(evidence: Evidence): readonly Mismatch[] {
  const failures = distinctBy(listFailures(evidence), ({ check }) => check.about)
  return failures.map(({ check, summary, details }) => ({
    kind: 'mismatch',
    mismatch: 'invariant',
    code: CODE,
    facts: { variant: check.label },
    [LOCATION]: { table: check.about },
    // The step before a check is not the one at fault.
    stepIndex: listInPlan(ORACLE, evidence.plan).length > 0 ? check.after : undefined,
    summary,
    reference: 'no rows',
    subject: details,
    ignored: [],
  }))
}

function listFailures(evidence: Evidence) {
  return listResults(evidence).flatMap(({ check, outcome }) => {
    const found = outcome && findDifference([outcome], check.statement.sql)
    return found ? [{ check, ...found }] : []
  })
}

function listResults({ plan, subject }: Evidence): readonly CheckRecord[] {
  return listCheckRecords(ORACLE, plan, subject).filter(({ outcome }) => outcome?.kind === 'rows')
}
