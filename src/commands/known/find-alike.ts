/** Varies the type or the setting of a finding, so that its entry covers those that fail in the same way, and no others. */

import { diagnoseNoEffect } from '../../core/diagnosis.js'
import type { Outcome } from '../../core/outcome.js'
import { isSuccess } from '../../core/outcome.js'
import { type Plan, planOfStatements, statementsOf } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { statement } from '../../core/statement.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import { COLUMN_TYPES } from '../../generate/columns/types.js'
import { SESSION_SETTINGS } from '../../generate/walk/operations/sessions.js'
import { asParameter, literal } from '../../generate/writer.js'
import { getLastWordsGroup } from '../../report/display-group.js'
import type { BothSides } from '../../runner/lifecycle/both-sides.js'
import { isSingleValueSelect } from '../../sql/one-value.js'
import { nameForm } from '../../triage/excuse/known/own-case.js'
import { buildSystematicMatch } from '../../triage/excuse/known/systematic-match.js'
import { listCaseDifferences } from '../../triage/group/differences.js'
import type { DifferenceKey } from '../../triage/key/key.js'
import { isSystematicMismatch } from '../../triage/key/key.js'
import { anyDuckType, getBaseTypeName } from '../../values/types/duck-type.js'
import type { ObservedDifference } from './known-case.js'

type Alike = Pick<ObservedDifference, 'alike' | 'request'>

export function mayHaveAlike(found: ObservedDifference): boolean {
  return isOfValue(found) || isOfSetting(found) || isOfDescription(found)
}

function isOfDescription({ sighting, isUpgrade }: ObservedDifference): boolean {
  return sighting.kind === 'type' && !isUpgrade && buildSystematicMatch(sighting) !== undefined
}

function isOfValue({
  sighting,
  request,
  cause,
  isUpgrade,
  case: { plan },
}: ObservedDifference): boolean {
  const { kind, symptom } = sighting
  const isWrong =
    kind === 'value' ||
    (kind === 'crash'
      ? !isSystematicMismatch(sighting)
      : kind === 'outcome' && symptom.newError !== undefined)
  const isAlone = plan.steps.length === 1 && isSingleValueSelect(sighting)
  return isWrong && isAlone && !request && !cause && !isUpgrade
}

function isOfSetting({ cause }: ObservedDifference): boolean {
  return cause === diagnoseNoEffect('SET').diagnosis
}

/** Each setting, a query that shows it, and the statement that restores it. */
const SETTING_TESTS = [
  ...SESSION_SETTINGS.map(([name, usual, other, expression]) => [
    `SET ${name} = ${other}`,
    `SELECT (${expression})::VARCHAR`,
    `SET ${name} = ${usual}`,
  ]),
  ['SET VARIABLE v = 1', "SELECT getvariable('v')::VARCHAR", 'RESET VARIABLE v'],
]

export class AlikeSearch {
  private ignoredSettings: readonly string[] | undefined
  /** The mismatches of each plan that has been sent. */
  private readonly sent = new Map<string, readonly DifferenceKey[]>()

  constructor(private readonly both: BothSides) {}

  async find(found: ObservedDifference): Promise<Alike> {
    if (isOfDescription(found)) return this.findDescribedTypes(found)
    if (isOfValue(found)) return this.findTypes(found)
    if (!isOfSetting(found)) return {}
    this.ignoredSettings ??= await this.listIgnoredSettings()
    return this.ignoredSettings.length > 0 ? { alike: this.ignoredSettings } : {}
  }

  /** A setting is ignored if the server accepts it, and then gives the result that it gave before. */
  private async listIgnoredSettings(): Promise<readonly string[]> {
    const ignored: string[] = []
    for (const [set = '', query = '', reset = ''] of SETTING_TESTS) {
      const plan = planOfStatements([query, set, query, reset].map((sql) => statement(sql)))
      const { subject } = (await this.send(plan)).evidence
      const [before, accepted, after] = subject.records.map(({ outcomes }) => outcomes.at(-1))
      const isSame = printRows(before) !== undefined && printRows(before) === printRows(after)
      if (isSame && isSuccess(accepted)) ignored.push(nameForm(set) ?? '')
    }
    return ignored
  }

  /** Finds the types whose columns get the same wrong description. */
  private async findDescribedTypes({ sighting }: ObservedDifference): Promise<Alike> {
    const own = sighting.symptom.replacement
    const keys = await this.listKeys(
      planOfStatements(COLUMN_TYPES.map(({ name }) => statement(`SELECT NULL::${name}`))),
    )
    const all = [
      own,
      ...keys.filter(({ kind }) => kind === 'type').map(({ symptom }) => symptom.replacement),
    ]
    const alike = new Set(
      all.flatMap((one) => (one && one.actual === own?.actual ? one.expected : [])),
    )
    return alike.size > 1 ? { alike: [...alike] } : {}
  }

  private async findTypes({ sighting, case: { plan } }: ObservedDifference): Promise<Alike> {
    const own = (await this.listKeys(plan)).find(({ shows }) => shows === sighting.shows)
    if (!own) return {}
    const alike = new Set(own.types)
    for (const type of COLUMN_TYPES) {
      const steps = plan.steps.flatMap((step) =>
        step.kind === 'statement'
          ? listVariants(step.statement, own, type).map((one) => ({ ...step, statement: one }))
          : [],
      )
      const keys = steps.length > 0 ? await this.listKeys({ ...plan, steps }) : []
      for (const key of keys.filter(isSingleValueSelect))
        if (describeFailure(key) === describeFailure(own)) alike.add(key.types.join())
    }
    return alike.size > 1 ? { request: own.request, alike: [...alike] } : {}
  }

  private async listKeys(plan: Plan): Promise<readonly DifferenceKey[]> {
    const text = JSON.stringify(statementsOf(plan))
    const keys =
      this.sent.get(text) ??
      listCaseDifferences(await this.send(plan), this.both.opened.sides.profile).all.map(
        ({ key }) => key,
      )
    this.sent.set(text, keys)
    return keys
  }

  private send(plan: Plan): Promise<Trial> {
    const { oracles, settings } = this.both.investigation
    return tryPlan(
      plan,
      this.both.opened.sides,
      oracles.filter(({ name }) => name === 'differential'),
      settings,
    )
  }
}

/** Builds a query for each boundary value of a type, which is sent like the finding's own. */
function listVariants(
  sent: Statement,
  own: DifferenceKey,
  { name: type, edges }: (typeof COLUMN_TYPES)[number],
): readonly Statement[] {
  // The symptom of a wrong value names its type, without the parameters.
  if (own.kind === 'value' && !own.symptom.type?.includes(getBaseTypeName(anyDuckType(type))))
    return []
  if (sent.params.length > 0)
    return (sent.params[0]?.text === null ? [null] : edges).flatMap((text) => {
      const { parameter, sql } = asParameter({ type, text })
      const one = { ...sent, sql: `SELECT ${sql('$1')}`, params: [parameter] }
      // A server may treat a type that it does not know like one that the client has not declared.
      return [one, { ...one, wire: { ...one.wire, declared: '0' } }]
    })
  const isWrapped = own.types.join().endsWith(']') && !type.endsWith(']')
  return edges.map((text) => {
    const value = literal({ type, text }, true)
    return { ...sent, sql: `SELECT ${isWrapped ? `[${value}]` : value}` }
  })
}

/** A server that says why it closes a connection has another bug for each reason. */
function describeFailure({ kind, request, shows, edge, lost, symptom }: DifferenceKey): string {
  return JSON.stringify([kind, request?.response ?? shows, edge, lost, getLastWordsGroup(symptom)])
}

function printRows(outcome: Outcome | undefined): string | undefined {
  return outcome?.kind === 'rows' ? JSON.stringify(outcome.rows) : undefined
}
