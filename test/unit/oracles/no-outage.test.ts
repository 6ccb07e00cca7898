import { expect, test } from 'vitest'
import { outageIn } from '../../../src/compare/outage.js'
import type { ClientEvent } from '../../../src/core/client.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { Silence } from '../../../src/execute/silence.js'

const done: Outcome = { kind: 'done', affected: undefined }
const lost = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const
const late = { ...lost, reason: 'timeout' } as const
const refusal = (sqlstate: string) =>
  ({ kind: 'error', errorClass: 'other', sqlstate, message: '' }) as const

const STATEMENTS: Record<string, Outcome> = {
  done,
  lost,
  late,
  over: { ...late, isCut: true },
  fatal: { ...lost, reason: 'crash', isInvalidated: true, detail: 'by INTERNAL Error: no vector' },
}
const LOGINS: Record<string, Outcome> = {
  closed: lost,
  mute: late,
  full: refusal('53300'),
  recovers: refusal('57P03'),
  absent: { ...lost, detail: 'Nothing listens on 127.0.0.1:1: the connection was refused.' },
}

/** Turns each word into one event. The events are sequential, and each has its own session. */
function eventsOf(words: string): readonly ClientEvent[] {
  return words.split(' ').map((word, at) => {
    const when = { session: `s${at}`, invokedNs: BigInt(at * 2), completedNs: BigInt(at * 2 + 1) }
    const [answer, login] = [STATEMENTS[word], LOGINS[word]]
    if (login) return { kind: 'connection', ...when, outcome: login }
    if (!answer) return { kind: 'fault', ...when, action: 'kill', node: 'n1', outcome: done }
    const sent = statement(`SELECT ${at}`)
    return { kind: 'statement', ...when, statement: sent, outcomes: [answer], status: undefined }
  })
}

test.each([
  ['done lost absent', 1, 'exits'],
  ['done absent', 1, 'exits'],
  ['done lost absent done', 1, 'exits'],
  ['done lost recovers done', 1, 'exits'],
  ['done lost absent done', 3, 'exits'],
  ['done lost closed', 1, 'closes every connection'],
  ['done late mute', 1, 'stops responding'],
  ['done kill fatal done', 3, 'invalidates the database under concurrent clients: no vector'],
])('"%s" on %i nodes is an outage', (words, nodes, expected) => {
  expect(outageIn(eventsOf(words), nodes)?.summary).toContain(expected)
})

test.each([
  ['done lost', 1],
  ['done absent done', 1],
  ['done recovers done', 1],
  ['done lost full', 1],
  ['done closed mute', 1],
  ['done late mute done', 1],
  ['done over mute', 1],
  ['done absent done absent', 3],
  ['done kill lost absent', 1],
])('"%s" on %i nodes is not an outage', (words, nodes) => {
  expect(outageIn(eventsOf(words), nodes)).toBeUndefined()
})

test('an outage names the statements that were running', () => {
  const { subject = '' } = outageIn(eventsOf('done lost lost absent lost'), 1) ?? {}
  expect(subject.split('\n').slice(1)).toEqual([
    's1 was running SELECT 1',
    's2 was running SELECT 2',
  ])
})

test('clients give up at a failed login after a long silence, and not at a slow statement', () => {
  let seconds = 0n
  const silence = new Silence(() => seconds * 1_000_000_000n)
  const after = (more: bigint, outcome: Outcome, isLogin: boolean) => {
    seconds += more
    silence.see(outcome, isLogin)
    return silence.isTooLong
  }
  expect(after(0n, done, false) || after(60n, late, false) || after(1n, done, true)).toBe(false)
  expect(after(20n, late, true)).toBe(false)
  expect(after(20n, late, true)).toBe(true)
})
