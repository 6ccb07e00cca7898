import type { FeatureExample } from '../../../../workloads/smoke/examples/feature.js'
import { compareOutcomes } from '../../../compare/compare-outcomes.js'
import type { Difference } from '../../../compare/describe.js'
import { determinedBy } from '../../../compare/determined/determine.js'
import type { Determined } from '../../../compare/determined/determined.js'
import type { ErrorClass } from '../../../core/error-class.js'
import { TargetLost } from '../../../core/errors.js'
import type { Failure, Outcome } from '../../../core/outcome.js'
import type { Profile } from '../../../core/profile.js'
import { shortenTypeName } from '../../../report/headline/change-format.js'
import { quoteIdentifier } from '../../../sql/identifiers.js'
import { listPossibleErrorClasses } from '../../../sql/sqlstate-classes.js'
import { parseMarked } from '../../../values/postgres/column-reader.js'
import { type ProbeSession, summarizeOutcome } from '../session.js'
import { type ExampleResult, hasSideEffects, runExample, type Side } from './play.js'
import type { BehaviourDetails } from './report.js'

export interface ContractSubject {
  readonly side: Side
  readonly profile: Profile
}

/**
 * Runs an example on the endpoint and compares it with the reference. It is blamed for a lost
 * connection only if that happens twice.
 */
export async function probeExampleBehaviour(
  example: FeatureExample,
  reference: ExampleResult,
  subject: ContractSubject,
): Promise<BehaviourDetails> {
  const first = await runOnce(example, reference, subject)
  if (!first.isLost) return first.details
  try {
    return (await runOnce(example, reference, subject)).details
  } catch (error) {
    if (error instanceof TargetLost) return first.details // The endpoint has not come back since the first attempt.
    throw error
  }
}

/**
 * DuckDB's error for a statement that needs exclusive access. It is transient, and says nothing
 * about the endpoint.
 */
const OTHERS_ACTIVE = /\bthere are other (?:write )?transactions active\b/i
const OTHERS_IN_THE_WAY =
  'other sessions on the server have open transactions; probe again when they have ended'

interface Attempt {
  readonly details: BehaviourDetails
  readonly isLost?: boolean
}

async function runOnce(
  example: FeatureExample,
  reference: ExampleResult,
  { side, profile }: ContractSubject,
): Promise<Attempt> {
  const { played, state } = await side.in(example, async (session) => {
    const played = await runExample(example, session)
    const isRefused = played.answer.kind === 'error' && played.answer.errorClass !== 'not-sent'
    return {
      played,
      state: isRefused ? await inspectStateAfterRejection(example, session, played) : undefined,
    }
  })
  const { answer, errorMessage, failedSetup } = played
  switch (answer.kind) {
    case 'violation':
      return {
        details: {
          behaviour: 'differs',
          differsIn: 'protocol',
          because: answer.facts?.text ?? answer.what,
        },
      }
    case 'unknown': {
      const error = errorMessage?.trimStart().split('\n', 1)[0]
      const details = { behaviour: 'refused badly', error, because: answer.detail } as const
      return { details, isLost: answer.reason !== 'timeout' }
    }
    case 'error': {
      if (!state) return { details: { behaviour: 'not asked', because: answer.message } }
      if (OTHERS_ACTIVE.test(answer.message))
        return { details: { behaviour: 'not asked', because: OTHERS_IN_THE_WAY } }
      const isChanged = state.contents !== undefined && (await hasChanged(example, side, state))
      const wrong = [
        explainWrongError(answer),
        state.fault,
        isChanged ? 'the statement changed data despite the error' : undefined,
      ].filter((one) => one !== undefined)
      const needs = failedSetup === undefined ? [] : [`its setup was also rejected: ${failedSetup}`]
      const because = [...wrong, ...needs].join('; ') || undefined
      const behaviour = wrong.length === 0 ? 'refused' : 'refused badly'
      return { details: { behaviour, error: summarizeOutcome(answer), because } }
    }
    default:
      return { details: compareResults(example, { reference, subject: played }, profile) }
  }
}

type BothPlayed = Readonly<Record<'reference' | 'subject', ExampleResult>>

function compareResults(
  { sql, shows = '', looseBecause }: FeatureExample,
  { reference, subject }: BothPlayed,
  profile: Profile,
): BehaviourDetails {
  const rows = /\bORDER BY\b/.test(shows) ? 'ordered' : 'bag'
  const shown = [reference.shown, subject.shown] as const
  // If the query fails on both sides, the class of the error is not tested here.
  const effect = shown.every((outcome) => outcome?.kind === 'error')
    ? undefined
    : comparePair(shown, { rows, because: 'the query checks the effect of the statement' }, profile)
  if (effect?.behaviour === 'differs') {
    const because = `the statement succeeds, but its effect differs in ${shows}: ${effect.because}`
    return { ...effect, differsIn: 'effect', because, cause: undefined }
  }
  const answers = [reference.answer, subject.answer] as const
  const comparison: Determined =
    looseBecause === undefined
      ? determinedBy({ sql }, reference.answer, profile.unstable)
      : { rows: 'columns', because: looseBecause }
  const isLoose = looseBecause !== undefined && reference.answer.kind !== subject.answer.kind
  const answer = isLoose ? undefined : comparePair(answers, comparison, profile)
  return answer ?? compareStatus(reference.after, subject.after) ?? { behaviour: 'same' }
}

function comparePair(
  [reference, subject]: readonly [Outcome | undefined, Outcome | undefined],
  comparison: Determined,
  profile: Profile,
): BehaviourDetails | undefined {
  const verdict = compareOutcomes(reference, subject, { comparison, profile })
  if (verdict.kind === 'undecided') return { behaviour: 'not asked', because: verdict.because }
  if (verdict.kind !== 'different') return undefined
  const { mismatch, summary, code, facts, ...answers } = verdict.difference
  const cause = generalizeDifference(verdict.difference)
  return { behaviour: 'differs', differsIn: mismatch, because: summary, cause, ...answers }
}

export function generalizeDifference({
  mismatch,
  code,
  facts = {},
  subject,
}: Difference): string | undefined {
  if (mismatch === 'tag') return `the command tag is ${subject.replace(/(?: -?\d+){1,2}$/, '')}`
  if (code === 'wrong-column-name') return 'a column has the wrong name'
  if (mismatch === 'type' && code !== 'wrong-column-count')
    return `a column has the wrong type: ${subject}`
  if (mismatch !== 'value') return undefined
  const { type, cell } = facts
  return type && parseMarked(cell?.actual ?? '', type)
    ? `a value of type ${shortenTypeName(type)} is not in PostgreSQL's text format`
    : 'a different value'
}

const STATUS = { I: 'no transaction', T: 'an open transaction', E: 'a failed transaction' } as const

function compareStatus(
  reference: ExampleResult['after'],
  subject: ExampleResult['after'],
): BehaviourDetails | undefined {
  if (!reference || !subject || reference === subject) return undefined
  return {
    behaviour: 'differs',
    differsIn: 'status',
    because: 'the transaction status differs after the statement',
    reference: STATUS[reference],
    subject: STATUS[subject],
  }
}

/** The error classes that say that a feature is missing. Others say that the data is wrong or the server is broken. */
const UNSUPPORTED_CLASSES: readonly ErrorClass[] = [
  ...(['not-implemented', 'parser', 'binder', 'catalog', 'permission'] as const),
]

function explainWrongError(failure: Failure): string | undefined {
  if (failure.lacksSqlstate) return 'the error has no SQLSTATE'
  if (listPossibleErrorClasses(failure).some((name) => UNSUPPORTED_CLASSES.includes(name)))
    return undefined
  return `${failure.sqlstate ?? failure.errorClass} does not indicate an unsupported feature`
}

type StateAfterRefusal = Awaited<ReturnType<typeof inspectStateAfterRejection>>

/**
 * Inspects the session after a rejected statement. An open transaction is rolled back, so its
 * changes need no check.
 */
async function inspectStateAfterRejection(
  example: FeatureExample,
  session: ProbeSession,
  { before, after, failedSetup }: ExampleResult,
) {
  if (session.isLost) return { fault: 'the session is lost', contents: undefined }
  const wasOpen = before === 'T' || failedSetup !== undefined
  if (wasOpen) await session.ask('ROLLBACK')
  else if (after !== 'I')
    return { fault: 'the session is left in a transaction', contents: undefined }
  const isUsable = (await session.cell('SELECT 42 AS v')) === '42'
  if (!isUsable) return { fault: 'the session is no longer usable', contents: undefined }
  const mayHaveChanged = hasSideEffects(example) && failedSetup === undefined && before === 'I'
  return {
    fault: undefined,
    contents: mayHaveChanged ? await serializeSchemaContents(session) : undefined,
  }
}

/**
 * Whether a rejected example changed anything. It runs the setup alone in a second schema and
 * compares the two.
 */
async function hasChanged(
  { setup, undo }: FeatureExample,
  side: Side,
  { contents }: StateAfterRefusal,
): Promise<boolean> {
  const withoutFeature: FeatureExample = {
    setup: setup ?? [],
    sql: 'SELECT 1',
    ...(undo && { undo }),
  }
  return side.in(withoutFeature, async (session) => {
    await runExample(withoutFeature, session)
    const without = session.isLost ? undefined : await serializeSchemaContents(session)
    return without !== undefined && without !== contents
  })
}

/** Lists the tables of a schema on an endpoint without DuckDB's catalog. The names are the same for every schema. */
const TABLES = `SELECT table_schema, table_name FROM information_schema.tables
  WHERE table_schema LIKE '\${schema}%' ORDER BY 1, 2`

/** Serializes all objects in a schema with their contents. Undefined if the endpoint cannot list them. */
async function serializeSchemaContents(session: ProbeSession): Promise<string | undefined> {
  const nodes = await session.target.state(session.scope)
  if (nodes.every((node) => node.kind === 'state'))
    return JSON.stringify(nodes.map(({ objects }) => [...objects]))
  const tables = await session.ask(TABLES)
  if (tables.kind !== 'rows') return undefined
  const contents: unknown[] = []
  for (const [schema, name] of tables.rows) {
    const table = await session.ask(`SELECT * FROM ${schema}.${quoteIdentifier(name ?? '')}`)
    if (table.kind !== 'rows') return undefined
    const rows = table.rows.map((row) => JSON.stringify(row)).sort()
    contents.push([schema, name, table.columns.map((column) => column.name), rows])
  }
  return JSON.stringify(contents)
}
