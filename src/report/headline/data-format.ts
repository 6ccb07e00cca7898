import { VARYING_KEY } from '../../core/state.js'
import { controlsTransaction, isCommitOrRollback, statementKind } from '../../sql/statement-kind.js'
import { pluralize } from '../numbers.js'
import { formatCellPair, shortenObjectName } from './change-format.js'
import { isRejectedStep, type TypedFinding, type TypedStep } from './headline-input.js'
import { getMismatchStep, nameStatement, type Sentences } from './statement-format.js'

type Write = NonNullable<TypedFinding['write']>

/** Describes wrong stored data. It names a write only if triage has shown that this write causes it. */
export function describeWrongData(finding: TypedFinding): Sentences {
  const { write, steps, mismatch } = finding
  const step = steps[write?.stepIndex ?? -1]
  if ((write ?? mismatch).facts?.isQueryOnly && ['state', 'nodes'].includes(mismatch.mismatch))
    return [
      mismatch.mismatch === 'nodes'
        ? "the query for a table's digest returns different results on the nodes"
        : "the query for a table's digest returns a wrong result",
    ]
  if (write && step && !write.facts?.isQueryOnly) return describeWrite(finding, write, step)
  const missed = steps[mismatch.facts.missedStep ?? -1]
  if (missed)
    return nameStatement(missed).map((name) => `a node stopped applying writes at ${name}`)
  if (mismatch.code === 'nodes-diverge') return describeNodes(finding)
  return mismatch.code === 'wrong-final-state' ? describeFinalState(finding) : []
}

function describeWrite(finding: TypedFinding, write: Write, step: TypedStep): Sentences {
  if (finding.mismatch.code === 'missing-results') {
    const count = getMismatchStep(finding)?.actual.length ?? 0
    const first = count === 1 ? 'statement' : pluralize(count, 'statement')
    return [`a batch silently loses the writes after its first ${first}`]
  }
  const survival = describeSurvival(finding, step)
  if (survival) return [`${nameStatement(step)[1]} after an error ${survival}`]
  const effects =
    finding.mismatch.mismatch === 'nodes'
      ? describeEffectOnNodes(finding, write)
      : describeEffect(write)
  const names = nameWrite(finding, write, step)
  return effects.flatMap((effect) => names.map((name) => `${name} ${effect}`))
}

/** Describes a write that an earlier error should have blocked, and that is there although its transaction was not committed. */
function describeSurvival({ steps, mismatch }: TypedFinding, write: TypedStep): string | undefined {
  const own = steps.slice(0, mismatch.stepIndex).filter(({ session }) => session === write.session)
  const at = own.indexOf(write)
  const isBoundary = ({ text }: TypedStep) => controlsTransaction(statementKind(text))
  const start = own.slice(0, at).findLastIndex(isBoundary)
  const end = own.slice(at + 1).find(isBoundary)
  const isBlocked = isRejectedStep(write) && own.slice(start + 1, at).some(isRejectedStep)
  if (at < 0 || !isBlocked || write.actual[0]?.kind === 'error') return undefined
  if (end) return statementKind(end.text) === 'ROLLBACK' ? 'survives ROLLBACK' : undefined
  const isOpen = statementKind(own[start]?.text ?? '') === 'BEGIN'
  return isOpen && mismatch.stepIndex === undefined ? 'is stored without a COMMIT' : undefined
}

function nameWrite({ steps }: TypedFinding, write: Write, step: TypedStep): readonly string[] {
  const before = steps.slice(0, write.stepIndex).filter(({ session }) => session === step.session)
  const begin = before.findLastIndex(({ text }) => statementKind(text) === 'BEGIN')
  const kind = statementKind(step.text)
  if (isCommitOrRollback(kind) && before.slice(begin + 1).some(isRejectedStep))
    return [`${kind} after an error`]
  const [sql = '', general = ''] = nameStatement(step)
  // If the two sides disagree, the sentence describes the server.
  if (step.actual[0]?.kind === 'error') return [general.replace(/^an? /, 'a failed ')]
  // The function may be in the table's definition.
  const call = / with (\S+)/.exec(write.kind ?? '')?.[1]
  if (!call) return [sql, general]
  return [...(sql.toLowerCase().includes(call) ? [sql] : []), `${general} with ${call}`, general]
}

const ROW_EFFECTS = {
  missing: 'missing rows',
  extra: 'extra rows',
  changed: 'wrong values',
} as const

function describeEffect(write: Write): readonly string[] {
  const { tablePresence } = write.facts ?? {}
  const { variant = 'rows', cell, expected, actual } = write.facts ?? {}
  const table = shortenObjectName(write.table)
  if (tablePresence === 'missing')
    return [`leaves table ${table} missing`, 'leaves a table missing']
  if (tablePresence) return [`leaves table ${table} behind`, 'leaves a table behind']
  if (!hasRows(variant))
    return [`leaves the ${nameObject(variant, table)} wrong`, 'leaves the catalog wrong']
  const [right, wrong] = cell ? formatCellPair(cell.expected, cell.actual) : []
  const isCount = write.code === 'wrong-row-count' && expected && actual
  return [
    ...(cell ? [`stores ${wrong} instead of ${right}`] : []),
    ...(isCount ? [`leaves ${formatRows(actual)} in the table instead of ${expected}`] : []),
    `leaves ${write.effect ? ROW_EFFECTS[write.effect] : 'wrong rows'} in the table`,
  ]
}

function describeEffectOnNodes(finding: TypedFinding, write: Write): readonly string[] {
  const { effect = finding.mismatch.facts.effect, facts: { variant = 'rows' } = {} } = write
  if (!effect) return ['leaves the nodes different']
  if (hasRows(variant))
    return effect === 'changed'
      ? ['leaves different values on the nodes']
      : [`leaves ${ROW_EFFECTS[effect]} on some nodes`]
  const state = effect === 'changed' ? 'different on the' : 'on only some'
  const object = nameObject(variant, shortenObjectName(write.table))
  return [`leaves the ${object} ${state} nodes`, 'leaves different catalogs on the nodes']
}

function describeNodes({ mismatch }: TypedFinding): Sentences {
  const { variant, name, detail, expected, actual } = mismatch.facts
  if (name === undefined) return []
  const short = shortenObjectName(name)
  if (detail !== undefined) return [`a node lacks the table ${short}`, 'a node lacks a table']
  const object = nameObject(variant ?? 'rows', short)
  return [expected, actual].includes('absent')
    ? [`a node lacks the ${object}`, 'a node lacks an object that the others have']
    : [`the nodes differ in the ${object}`, 'the nodes have different data']
}

function describeFinalState({ mismatch }: TypedFinding): Sentences {
  const { variant, name, expected, actual, despite } = mismatch.facts
  if (despite === 'failed-statement') return ['a statement returns an error, but takes effect']
  if (despite === 'failed-transaction')
    return ['a transaction is reported as failed, but its writes are committed']
  if (!variant || !name) return []
  const short = shortenObjectName(name)
  const isOfTable = hasRows(variant) || variant === 'columns'
  const object = isOfTable ? `table ${short}` : nameObject(variant, short)
  if (actual === 'absent') return [`the server lacks the ${object}`, 'the server lacks an object']
  if (expected === 'absent')
    return [`the ${object} should not exist`, 'the server has an object that should not exist']
  if (variant === 'columns')
    return [
      `table ${short} ends with wrong column definitions`,
      'a table has wrong column definitions',
    ]
  if (!hasRows(variant))
    return [`the catalog misdescribes the ${object}`, 'the catalog has a wrong definition']
  const isDifferent = expected && actual && expected !== actual
  return [
    isDifferent && `${object} ends with ${actual} instead of ${expected}`,
    `${object} ends with wrong values`,
    'a table ends with wrong rows',
  ]
}

function hasRows(variant: string): boolean {
  return variant === 'rows' || `${variant}:` === VARYING_KEY
}

/** Examples: `view v`, `columns of t`. */
function nameObject(variant: string, name: string): string {
  return `${variant} ${variant.endsWith('s') ? 'of ' : ''}${name}`
}

function formatRows(count: string): string {
  return `${count} row${count === '1' ? '' : 's'}`
}
