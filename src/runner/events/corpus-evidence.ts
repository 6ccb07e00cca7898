import { clipLine } from '../../core/clip.js'
import { FAULT_SESSION } from '../../core/fault-step.js'
import type { Evidence } from '../../core/history.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { STORAGE_SESSION } from '../../generate/storage/storage-steps.js'
import type { EventBody } from '../../report/events.js'
import { findExtensionSetting } from '../../sql/setting.js'
import { SqlText } from '../../sql/sql-text.js'
import { isSelectOrDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { parseStringLiteral } from '../../sql/string-value.js'
import { isAbsent } from '../../targets/absent.js'

/** Test files and mutations both make statements fail on purpose. */
const SUCCESS_SHARE_MIN = 0.25
const ERROR_LENGTH_MAX = 200

interface Result extends Statement {
  readonly hasRun: boolean
  readonly hasMatched: boolean
  readonly error: string | undefined
}

/** Says what a case did with the statements of its file. `parts` are its executions, which may lack some steps. */
export function listCorpusEvents(planned: Plan, parts: readonly Evidence[]): readonly EventBody[] {
  if (planned.source === undefined) return []
  const results = parts.flatMap(listResults)
  const listIndexes = (all: readonly Statement[]): number[] => [
    ...new Set(all.flatMap(({ sourceIndex }) => sourceIndex ?? [])),
  ]
  const errors = listIndexes(results.filter(({ error }) => error)).map((index) => ({
    index,
    message: results.find((one) => one.sourceIndex === index && one.error)?.error ?? '',
  }))
  const ran = listIndexes(results.filter(({ hasRun }) => hasRun))
  return [
    {
      type: 'corpus-exercised',
      file: planned.source,
      tried: listIndexes(statementsOf(planned)),
      ran,
      matched: listIndexes(results.filter(({ hasMatched }) => hasMatched)),
      errors: errors.filter(({ index }) => !ran.includes(index)),
    },
    buildMutationClaim(results),
    ...listSettingClaims(planned, results),
  ]
}

function listResults({ plan, reference, subject }: Evidence): readonly Result[] {
  return plan.steps.flatMap((step, at) => {
    if (step.kind !== 'statement') return []
    const isOwn = step.statement.sourceIndex !== undefined
    if (!isOwn && [STORAGE_SESSION, FAULT_SESSION].includes(step.session)) return []
    const outcomes = [isAbsent(reference.target) ? subject : reference, subject].map(
      ({ records }) => records[at]?.outcomes.at(-1),
    )
    const hasRun = outcomes.every(isSuccess)
    const error = outcomes.find((one) => one?.kind === 'error')?.message.split('\n', 1)[0]
    return {
      ...step.statement,
      hasRun,
      hasMatched:
        isOwn &&
        !step.statement.hasChangedLiteral &&
        hasRun &&
        hasEffect(step.statement, outcomes[0]),
      error: error && clipLine(error, ERROR_LENGTH_MAX),
    }
  })
}

const AGGREGATE =
  /^(?:count\w*|sum|min|max|avg|\w+_agg|list|median|bool_\w+|any_value|(?:stddev|var|quantile|percentile)\w*)$/
const EMPTY_VALUE = /^(?:0(?:\.0*)?|f|false|\[\]|\{\}|)$/

/** An aggregate or a subquery gives a row even for empty tables, so that row needs a value from the data. */
function hasEffect({ sql, params }: Statement, outcome: Outcome | undefined): boolean {
  if (outcome?.kind !== 'rows') return outcome?.kind === 'done' && outcome.affected !== 0
  const text = new SqlText(sql)
  const words = text.listTopLevel().map((at) => text.word(at))
  const isAggregate =
    !words.includes('GROUP') && text.listCalls().some((name) => AGGREGATE.test(name))
  const hasOnlySubqueries = text.has('FROM') && !words.includes('FROM')
  if (!isAggregate && !hasOnlySubqueries) return outcome.rows.length > 0
  const labels = text.tokens.flatMap(({ kind, text: token }, at) => {
    if (!/^(?:SELECT|,)$/.test(text.word(at - 1)) || !text.listTopLevel().includes(at)) return []
    if (kind === 'parameter') return params[Number(token.slice(1)) - 1]?.text
    return kind === 'string' ? parseStringLiteral(token) : token
  })
  return outcome.rows.flat().some((cell) => !EMPTY_VALUE.test(cell ?? '') && !labels.includes(cell))
}

/** Definitions and added transactions succeed even if nothing is tested, so they are not evidence. */
function buildMutationClaim(results: readonly Result[]): EventBody {
  const counted = results.filter(
    ({ sql, sourceIndex }) => sourceIndex !== undefined || isSelectOrDml(statementKind(sql)),
  )
  return {
    type: 'claim',
    what: 'the mutated SQL runs',
    unit: 'statement',
    asked: counted.length,
    verified: counted.filter(({ hasRun }) => hasRun).length,
    shareMin: SUCCESS_SHARE_MIN,
    next: 'replay the files to see why they fail; if tables are missing, add their schema with another --mutate',
  }
}

function listSettingClaims(planned: Plan, results: readonly Result[]): readonly EventBody[] {
  const names = new Set(statementsOf(planned).flatMap(({ sql }) => findExtensionSetting(sql) ?? []))
  return [...names].map((name) => {
    const own = results.filter(({ sql }) => findExtensionSetting(sql) === name)
    return buildSettingClaim(
      name,
      own.some(({ hasRun }) => hasRun),
      own[0]?.error,
    )
  })
}

/** An extension's setting may select the engine, so a run in which it was never applied is inconclusive. */
export function buildSettingClaim(name: string, isApplied: boolean, because?: string): EventBody {
  return {
    type: 'claim',
    what: `the setting ${name} is applied`,
    unit: 'case',
    asked: 1,
    verified: Number(isApplied),
    because,
    next: 'test a server that has this setting, or remove the statement',
  }
}
