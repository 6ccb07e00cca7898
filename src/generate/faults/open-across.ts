import type { Step } from '../../core/plan.js'
import { reconnect, toStep } from '../combinations/combination.js'
import type { Cargo, Carried } from './cargo.js'
import { readSql } from './split-script.js'

/** Steps that leave something open in their sessions, and the steps that continue with it. */
export interface OpenWork {
  readonly begin: readonly Step[]
  readonly end: readonly Step[]
}

/** Each needs a connection. */
const TRANSACTIONS_MAX = 2

/**
 * Interrupts transactions before their last write, one from each family. Each `turn` takes other
 * ones. If the fault ends such a session, the reference loses the transaction too.
 */
export function openTransactions(
  cargo: Cargo,
  candidates: readonly Carried[],
  { turn, place }: { readonly turn: number; readonly place: string },
): OpenWork {
  const families = [...Map.groupBy(candidates, ({ family }) => family).values()]
  const parts = families.slice(0, TRANSACTIONS_MAX).map((all, at) => {
    const steps = moveTo(`open${at + 1}`, cargo.write(all[turn % all.length] as Carried, place))
    const cut = steps.findIndex((step) => readSql(step) === 'COMMIT') - 1
    return { begin: steps.slice(0, cut), end: steps.slice(cut) }
  })
  return joinWork(parts)
}

/** Whether a combination commits several writes in one transaction, and uses no sequence. */
export function hasLongTransaction(one: Carried): boolean {
  const texts = listTexts(one)
  const begin = texts.indexOf('BEGIN')
  const all = [...texts, ...(one.write(0)?.shared?.table.create ?? [])]
  return (
    begin >= 0 &&
    texts.indexOf('COMMIT') > begin + 2 &&
    one.parts.some(({ name }) => name === 'committed transaction') &&
    !all.some((sql) => /nextval|^SET|^CREATE TEMP|^ATTACH/.test(sql))
  )
}

/** Creates temporary objects, which a session on a surviving node must still have after the fault. */
export function openTemporaryObjects(
  cargo: Cargo,
  all: readonly Carried[],
  place: string,
): OpenWork {
  const parts = all.filter(usesTemporaryObject).map((one) => {
    const steps = moveTo('b', cargo.write(one, place))
    const cut = steps.findIndex((step) => readSql(step).includes('t_inputs'))
    return { begin: steps.slice(0, cut), end: steps.slice(cut) }
  })
  const { begin, end } = joinWork(parts)
  return { begin, end: begin.length > 0 ? [...end, ...reconnect('b')] : [] }
}

function usesTemporaryObject(one: Carried): boolean {
  const texts = listTexts(one)
  return (
    texts[0]?.startsWith('CREATE TEMP') === true &&
    texts.some((sql) => sql.includes('t_inputs')) &&
    !texts.includes('BEGIN')
  )
}

function listTexts({ write }: Carried): readonly string[] {
  return write(0)?.lines.map((line) => readSql(toStep(line))) ?? []
}

/** The session may be lost, so its statements need not succeed. */
function moveTo(session: string, steps: readonly Step[]): readonly Step[] {
  return steps.map((step) => {
    if (step.kind !== 'statement') return { ...step, session }
    const { expect, ...statement } = step.statement
    return { ...step, session, statement }
  })
}

export function joinWork(parts: readonly OpenWork[]): OpenWork {
  return { begin: parts.flatMap(({ begin }) => begin), end: parts.flatMap(({ end }) => end) }
}
