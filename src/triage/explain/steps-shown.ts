import { printParams } from '../../cases/directives.js'
import { printProtocolTest } from '../../cases/protocol-test-line.js'
import { printDelivery } from '../../cases/wire-form.js'
import { describeOutcome, summarizeOutcome } from '../../compare/describe.js'
import { printFault } from '../../core/fault-step.js'
import type { Evidence, History, StepRecord } from '../../core/history.js'
import type { Step } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { IN_PROCESS } from '../../core/target.js'
import { applySpelling } from '../../sql/spelling.js'
import { hasUndeclared } from '../../targets/postgres-protocol/parameter-oids.js'

export function describeStepsForReport(evidence: Evidence) {
  const { plan } = evidence
  const drivers = new Map(plan.sessions.map(({ name, driver }) => [name, driver?.name]))
  const isOverWire = evidence.subject.target.address !== IN_PROCESS
  return plan.steps.map((step, index) => ({
    session: step.session,
    ...(drivers.get(step.session) && { driver: drivers.get(step.session) }),
    text: formatStepText(step),
    ...(step.kind === 'statement' && describeSending(step.statement, isOverWire)),
    ...extractSingleOid(evidence.subject.records[index]),
    outcomes: summarizeOutcomes(evidence, index),
    reference: describeRecord(evidence.reference.records[index]),
    subject:
      step.kind === 'fault'
        ? describeFaultResult(evidence.subject, index)
        : describeRecord(evidence.subject.records[index]),
  }))
}

function describeSending(sent: Statement, isOverWire: boolean) {
  const { delivery, params } = sent
  return {
    ...(sent.combination && { combination: sent.combination.name }),
    ...(delivery !== 'simple' &&
      !(delivery === 'copy' && sent.isOriginal) && { delivery: printDelivery(sent) }),
    ...(params.length > 0 && { params: printParams(params) }),
    ...(params.some(({ text }) => text === null) && { hasNull: true }),
    ...(isOverWire && params.length > 0 && hasUndeclared(sent) && { hasUndeclared: true }),
  }
}

/** Formats a step for a report. A PostgreSQL variant of the statement is shown after the main text. */
export function formatStepText(step: Step): string {
  if (step.kind === 'fault') return `-- @fault ${printFault(step.fault)}`
  if (step.kind !== 'statement') return `-- ${step.kind} session ${step.session}`
  const { sql, postgres, protocolTest, isOriginal } = applySpelling(step.statement)
  if (isOriginal && postgres !== undefined) return postgres
  const text = protocolTest ? `${sql}\n-- after @protocol ${printProtocolTest(protocolTest)}` : sql
  return postgres === undefined ? text : `${text}\n-- in PostgreSQL's words:\n${postgres}`
}

function extractSingleOid(record: StepRecord | undefined) {
  const outcome = record?.outcomes.at(-1)
  const [only, ...more] = outcome?.kind === 'rows' ? outcome.columns : []
  return only?.type.kind === 'pg' && more.length === 0 && { oid: only.type.oid }
}

function summarizeOutcomes({ reference, subject }: Evidence, index: number) {
  const [expected = [], actual = []] = [reference, subject].map(({ records }) =>
    records[index]?.outcomes.map(summarizeOutcome),
  )
  return { expected, actual }
}

function describeRecord(record: StepRecord | undefined): string {
  return record?.outcomes.map(describeOutcome).join('; ') ?? 'not reached'
}

function describeFaultResult({ faults = [], records }: History, index: number): string {
  const {
    nodes = [],
    unverified,
    versions,
  } = faults.findLast(({ stepIndex }) => stepIndex === index) ?? {}
  const { lost = [], commits } = records[index]?.effect ?? {}
  return [
    ...nodes.map(({ name, address }) => `${name} at ${address}`),
    ...(versions?.after === undefined ? [] : [`from ${versions.before} to ${versions.after}`]),
    ...(unverified === undefined ? [] : [`not verified: ${unverified}`]),
    ...(commits === undefined ? [] : [`acknowledged commits: ${commits}`]),
    ...(lost.length === 0 ? [] : [`reconnected: ${lost.join(', ')}`]),
  ].join('; ')
}
