import { expect, test } from 'vitest'
import type { Client, Program } from '../../../src/core/client.js'
import { Interrupted, UsageError } from '../../../src/core/errors.js'
import type { Reply } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { type ClientEnvironment, runClients } from '../../../src/execute/clients.js'
import { NodeFaults } from '../../../src/execute/node-faults.js'
import { defineProgram, readArguments } from '../../../src/generate/define.js'

const OK: Reply = { outcomes: [{ kind: 'done', affected: 1 }], status: 'I' }

const NO_GUARANTEES = {
  guarantees: {
    hasQuorum: false,
    resumeWithinMs: undefined,
    unreadyWithinMs: 0,
    lagMsMax: undefined,
  },
  damages: [],
  addressOf: () => undefined,
  isReady: async () => false,
}

/** Sends its session's name `times` times, then notes the counter that all clients share. */
const teller = defineProgram({
  name: 'teller',
  summary: 'tells',
  read: (args) => readArguments('teller', args, { times: 2, fails: false }),
  start: function* ({ times, fails }, { session, share }): Client {
    const shared = share(newCount)
    for (let n = 0; n < times; n += 1) {
      yield { kind: 'send', statement: statement(`${session}${n}`) }
      shared.count += 1
      yield { kind: 'wait', ms: 1 }
    }
    if (fails) throw new Error('a mistake of ours')
    yield { kind: 'note', note: { kind: 'fact', what: 'count', because: String(shared.count) } }
  },
})

const newCount = () => ({ count: 0 })

function place(
  more: Partial<ClientEnvironment> = {},
): ClientEnvironment & { readonly sent: string[] } {
  const sent: string[] = []
  const shared = new Map<unknown, unknown>()
  return {
    sent,
    programs: new Map<string, Program>([['teller', teller]]),
    share: (make) => {
      if (!shared.has(make)) shared.set(make, make())
      return shared.get(make) as ReturnType<typeof make>
    },
    send: async (_, { sql }) => {
      sent.push(sql)
      return OK
    },
    reopen: async () => undefined,
    open: async () => ({ kind: 'done', affected: undefined }),
    close: async () => undefined,
    cut: () => undefined,
    faults: new NodeFaults(undefined),
    nowNs: () => process.hrtime.bigint(),
    ...more,
  }
}

function client(session: string, args: unknown = {}) {
  return { session, program: 'teller', args, at: 0 }
}

test('runs clients concurrently with shared state, and records their timestamps', async () => {
  const at = place()
  const events = await runClients([client('a'), client('b')], at)
  expect(at.sent.slice(0, 2)).toEqual(['a0', 'b0'])
  const statements = events.flatMap((event) => (event.kind === 'statement' ? [event] : []))
  expect(statements.length).toBe(4)
  expect(statements.every((one) => one.invokedNs <= one.completedNs)).toBe(true)
  const facts = events.flatMap((event) =>
    event.kind === 'note' && event.note.kind === 'fact' ? [event.note.because] : [],
  )
  expect(facts.at(-1)).toBe('4')
})

test('stops the other clients and rethrows if one client throws', async () => {
  const at = place()
  const running = runClients([client('a', { fails: true }), client('b', { times: 10_000 })], at)
  await expect(running).rejects.toThrow('a mistake of ours')
  expect(at.sent.length).toBeLessThan(10_000)
})

test('stops every client when the signal is aborted', async () => {
  const stop = new AbortController()
  const send = async () => {
    stop.abort()
    return OK
  }
  const at = place({ signal: stop.signal, send })
  await expect(runClients([client('a', { times: 10_000 })], at)).rejects.toThrow(Interrupted)
})

test.each<[what: unknown, message: string, hint: string]>([
  [{ program: 'talker' }, 'there is no program "talker"', 'the programs are teller'],
  [{ args: { times: -1 } }, 'cannot be started with {"times":-1}', '"times" is invalid'],
  [{ args: { tmes: 1 } }, 'cannot be started with {"tmes":1}', '"tmes" is invalid'],
  [{ args: { fails: 1 } }, 'cannot be started with', '"fails" is invalid'],
  [{ args: 'x' }, 'cannot be started with "x"', 'a JSON object such as {"times":2'],
])('rejects the client spec %j before sending anything', async (what, message, hint) => {
  const at = place()
  const spec = { ...client('a'), ...(what as object) }
  const error = await runClients([client('b'), spec], at).catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(UsageError)
  expect((error as UsageError).message).toContain(message)
  expect((error as UsageError).hint).toContain(hint)
  expect(at.sent).toEqual([])
})

test("records each statement's node, and the leader after a repair", async () => {
  const nodes: string[] = ['n1', 'n2']
  const program = defineProgram({
    name: 'killer',
    summary: 'kills',
    read: () => undefined,
    start: function* (): Client {
      yield { kind: 'nodes' }
      yield { kind: 'act', action: 'kill', node: 'n1' }
      yield { kind: 'send', statement: statement('SELECT 1') }
      yield { kind: 'repair' }
    },
  })
  const faults = new NodeFaults({
    ...NO_GUARANTEES,
    nodes,
    actions: new Set(['kill', 'start']),
    nameAt: () => undefined,
    leader: async () => nodes[0],
    act: async (_, node) => {
      if (nodes[0] === node) nodes.reverse()
    },
    whyUnhealthy: async () => undefined,
  })
  const programs = new Map([['killer', program]])
  const at = place({ programs, faults, nodeOf: () => 'n2' })
  const events = await runClients([{ session: 'f', program: 'killer', args: {}, at: 0 }], at)
  const names = events.map((event) => {
    if (event.kind === 'note')
      return event.note.kind === 'leader' ? event.note.node : event.note.kind
    return event.kind === 'fault' ? event.action : event.kind === 'statement' && event.node
  })
  expect(names.slice(0, 4)).toEqual(['cluster', 'n1', 'kill', 'n2'])
  expect(names.slice(4)).toEqual(['repair', nodes[0]])
})

test('an interrupted repair still undoes the fault, exactly once', async () => {
  const acts: string[] = []
  const faults = new NodeFaults({
    ...NO_GUARANTEES,
    nodes: ['n1'],
    actions: new Set(['kill', 'start']),
    nameAt: () => undefined,
    leader: async () => undefined,
    act: async (action) => {
      acts.push(action)
    },
    whyUnhealthy: async () => (acts.length > 0 ? 'n1 is away' : undefined),
  })
  await faults.act('kill', 'n1')
  const signal = AbortSignal.abort()
  expect(await faults.repair(signal)).toMatchObject({ message: 'the run was interrupted' })
  expect(await faults.repair(signal)).toMatchObject({ kind: 'done' })
  expect(acts).toEqual(['kill', 'start'])
})

test('a rejection that is declared for upgrades counts only while the versions are mixed', async () => {
  const versions = new Map<string, string>()
  const faults = new NodeFaults({
    ...NO_GUARANTEES,
    nodes: ['n1', 'n2'],
    actions: new Set(['upgrade']),
    nameAt: () => undefined,
    leader: async () => 'n1',
    act: async (_, node) => void versions.set(node, '2'),
    readVersion: async (node) => versions.get(node) ?? '1',
    whyUnhealthy: async () => undefined,
  })
  const send = { kind: 'send', statement: statement('DELETE FROM t') } as const
  const start = function* (): Client {
    yield send
    for (const node of ['n1', 'n2']) {
      yield { kind: 'act', action: 'upgrade', node }
      yield { kind: 'repair' }
      yield send
    }
  }
  const frozen: Reply = {
    outcomes: [{ kind: 'error', errorClass: 'other', message: 'frozen' }],
    status: 'I',
    rejection: 'upgrade',
  }
  const programs = new Map([['teller', { name: 'teller', summary: '', start }]])
  const events = await runClients(
    [client('a')],
    place({ faults, programs, send: async () => frozen }),
  )
  expect(events.flatMap((one) => (one.kind === 'statement' ? one.rejection : []))).toEqual([
    'upgrade',
    'declared',
    'upgrade',
  ])
})
