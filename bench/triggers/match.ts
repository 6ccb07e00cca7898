import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Recorded } from './recorder.js'
import { replay } from './replay.js'
import type { Executed, Script, Table, Trigger } from './trigger.js'

export type Half = 'open' | 'sealed'

/** The hash of its source decides a trigger's half, and is its file name, which therefore tells nothing. */
function locateTrigger(source: string): string {
  const hash = createHash('sha256').update(source).digest('hex').slice(0, 8)
  return `${Number.parseInt(hash, 16) % 2 === 0 ? 'open' : 'sealed'}/${hash}.ts`
}

export async function loadTriggers(half: Half): Promise<ReadonlyMap<string, Trigger>> {
  const triggers = new Map<string, Trigger>()
  for (const file of readdirSync(join(import.meta.dirname, half)))
    triggers.set(`${half}/${file}`, (await import(join(import.meta.dirname, half, file))).default)
  return triggers
}

/** Counts the statements that match each trigger. */
export function countMatches(
  triggers: readonly Trigger[],
  history: readonly Executed[],
): ReadonlyMap<Trigger, number> {
  const counts = new Map(triggers.map((one) => [one, 0]))
  const all: Executed[] = []
  const tables = new Map<string, Executed[]>()
  const sessions = new Map<number, Record<'inSession' | 'inTransaction', Executed[]>>()
  const keyOf = ({ database, schema, name }: Table) => JSON.stringify([database, schema, name])
  for (const statement of history) {
    const { before, after, session, isInTransaction, kind } = statement
    const own = sessions.getOrInsert(session, { inSession: [], inTransaction: [] })
    if (!isInTransaction) own.inTransaction = []
    const isNew = kind === 'CREATE' && after && /^CREATE OR REPLACE/.test(statement.words)
    const onTable = (!isNew && before && tables.get(keyOf(before))) || []
    for (const [trigger, count] of counts)
      if (trigger.matches(statement, { all, onTable, ...own })) counts.set(trigger, count + 1)
    for (const list of [all, onTable, own.inSession, own.inTransaction]) list.push(statement)
    if (after) tables.set(keyOf(after), onTable)
  }
  return counts
}

/** Returns what is wrong with a trigger's file name, witness and control. */
export async function verifyTrigger(file: string, trigger: Trigger): Promise<readonly string[]> {
  const place = locateTrigger(trigger.source)
  const problems = file === place ? [] : [`belongs in ${place}`]
  for (const part of ['witness', 'control'] as const) {
    const history = await replay(recordScript(trigger[part]))
    const isMatched = countMatches([trigger], history).get(trigger) !== 0
    if (isMatched === (part === 'witness')) continue
    const errors = history.flatMap(({ error }) => error ?? [])
    problems.push(
      [isMatched ? 'the control matches' : 'the witness does not match', ...errors].join('\n'),
    )
  }
  return problems
}

function recordScript(script: Script): readonly Recorded[] {
  const record = (
    line: string,
    texts: readonly (string | null)[],
    isInBatch: boolean,
  ): Recorded => {
    const [, number = '1', sql] = /^(?:(\d): )?(.*)$/s.exec(line) ?? []
    const origin = { session: Number(number), node: `n${number}` }
    const parameters = texts.map((text) => ({ type: undefined, text }))
    return sql === 'close' ? origin : { ...origin, sql, parameters, isInBatch }
  }
  return script.flatMap((line) => {
    if (typeof line === 'string') return record(line, [], false)
    return 'sql' in line
      ? record(line.sql, line.parameters, false)
      : line.map((one) => record(one, [], true))
  })
}
