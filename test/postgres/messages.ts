import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { serialize } from 'pg-protocol/dist/serializer.js'
import { expect, onTestFinished, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import { wire } from '../../oracles/wire/wire.js'
import { type Plan, statementsOf } from '../../src/core/plan.js'
import type { ValidTestName } from '../../src/core/protocol-test.js'
import { mismatchesIn } from '../../src/core/verdict.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { FrameReader, type WireMessage } from '../../src/wire/server/frame-reader.js'
import { serializeMessage } from '../../src/wire/server/messages.js'
import { listFixedPlans } from '../integration/workloads/inventory/suite.js'
import { planOfTests } from '../protocol-tests.js'
import type { Postgres } from './server.js'
import { openWithDuckDB, settingsOf } from './workload.js'

/** The requests before the login have this number in place of the major version. */
const REQUEST_MAJOR = 1234
const [SSL_REQUEST, GSS_REQUEST] = ['1234.5679', '1234.5680']

/** Names a message by its type byte, or before the login by its version. */
function nameMessage({ type, body }: WireMessage): string {
  return type || `${body.readUInt16BE(0)}.${body.readUInt16BE(2)}`
}

/** Sends the bytes, closes the client's side, and returns whatever the server sends. */
async function ask({ settings }: Postgres, ...messages: readonly Buffer[]): Promise<string> {
  const socket = connect(settings.port, settings.host).end(Buffer.concat(messages))
  let answer = ''
  socket.on('data', (bytes: Buffer) => {
    answer += bytes.toString('latin1')
  })
  await new Promise((resolve) => socket.on('error', () => undefined).on('close', resolve))
  return answer
}

/** Lists the messages that this PostgreSQL knows. A password is no request, but a response to the server. */
async function listValidMessages(postgres: Postgres): Promise<readonly string[]> {
  const { user, database } = postgres.settings
  const startup = serialize.startup({ user, database })
  const valid = [nameMessage({ type: '', body: startup.subarray(4) })]
  // PostgreSQL answers a newer minor version with NegotiateProtocolVersion, whose type is `v`.
  const newer = Buffer.from(startup)
  newer.writeInt16BE(2, 6)
  if ((await ask(postgres, newer, serialize.end())).startsWith('v'))
    valid.push(nameMessage({ type: '', body: newer.subarray(4) }))
  for (let minor = 5670; minor < 5700; minor += 1) {
    const body = Buffer.alloc(4)
    body.writeUInt32BE((REQUEST_MAJOR << 16) + minor)
    const answer = await ask(postgres, serializeMessage({ type: '', body }))
    if (!answer.includes('unsupported frontend protocol'))
      valid.push(nameMessage({ type: '', body }))
  }
  for (let byte = 0x21; byte < 0x7f; byte += 1) {
    const type = String.fromCharCode(byte)
    const answer = await ask(postgres, startup, serializeMessage({ type, body: Buffer.alloc(0) }))
    if (!answer.includes('invalid frontend message type')) valid.push(type)
  }
  return valid
}

/** Handles a client's message in place of the server. Returns false to leave it to the server. */
type Intercept = (name: string, client: Socket) => boolean

/** Starts a relay that declines encryption, so that it can read each message. Returns its port. */
async function startRelay({ settings }: Postgres, intercept: Intercept): Promise<number> {
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect({ port: settings.port, host: settings.host, noDelay: true })
    const reader = new FrameReader()
    let hasStarted = false
    const next = () => (hasStarted ? reader.nextMessage(1 << 24) : reader.nextStartup())
    server.on('error', () => undefined).pipe(client)
    client.on('error', () => undefined).on('close', () => server.end())
    client.on('data', (bytes: Buffer) => {
      reader.push(bytes)
      for (let message = next(); message; message = next()) {
        const name = nameMessage(message)
        if (intercept(name, client)) continue
        hasStarted = name !== SSL_REQUEST && name !== GSS_REQUEST
        if (hasStarted) server.write(serializeMessage(message))
        else client.write('N')
      }
    })
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void relay.close())
  return (relay.address() as AddressInfo).port
}

/** Selects the cases that use the protocol in a special way, and whose SQL PostgreSQL can run. */
function usesRareMessages(plan: Plan): boolean {
  const isRare = statementsOf(plan).some(
    ({ protocolTest, wire }) => protocolTest || wire?.abandon || wire?.messages,
  )
  return plan.steps.length < 10 && (isRare || plan.steps.some(({ kind }) => kind === 'cancel'))
}

export function messages(postgres: Postgres): void {
  const opened = openWithDuckDB(postgres)

  async function openRelayed(intercept: Intercept) {
    const port = await startRelay(postgres, intercept)
    const endpoints = [{ ...postgres.settings, port, sslMode: 'prefer' as const }]
    const subject = await openPgTarget({
      name: 'subject',
      files: undefined,
      endpoints,
      profile: 'postgres',
    })
    onTestFinished(() => subject.close())
    return async (plan: Plan) => {
      const settings = { ...settingsOf(0), timeoutMs: 60_000 }
      const sides = { ...opened(), subject }
      const { verdicts } = await tryPlan(plan, sides, [wire, differential], settings)
      return verdicts.flatMap(({ verdict }) => mismatchesIn(verdict)).map(({ code }) => code)
    }
  }

  test('the default suite sends each message that PostgreSQL accepts, and PostgreSQL passes', async () => {
    const sent = new Set<string>()
    const run = await openRelayed((name) => !sent.add(name))
    for (const plan of listFixedPlans().filter(usesRareMessages))
      expect(await run(plan)).toEqual([])
    expect([...sent].sort()).toEqual((await listValidMessages(postgres)).toSorted())
  })

  const ERROR = serializeMessage({ type: 'E', body: Buffer.from('SFATAL\0C0A000\0Mno\0\0') })

  test.each<[ValidTestName, string, boolean, (client: Socket) => void]>([
    ['gss-request', 'closes the connection', true, (client) => client.destroy()],
    ['gss-request', 'declines and closes', true, (client) => client.end('N')],
    [
      'gss-request',
      'sends an error, although it is new enough',
      true,
      (client) => client.end(ERROR),
    ],
    ['gss-request', 'accepts', false, (client) => client.write('G')],
    ['function-call', 'closes the connection', true, (client) => client.destroy()],
    ['function-call', 'does not answer', true, () => undefined],
    ['function-call', 'sends a fatal error', false, (client) => client.end(ERROR)],
  ])('%s: a server that %s has a bug: %s', async (name, _, isWrong, answer) => {
    const run = await openRelayed((sent, client) => {
      const isTested = sent === (name === 'gss-request' ? GSS_REQUEST : 'F')
      if (isTested) answer(client)
      return isTested
    })
    const codes = await run(planOfTests([{ kind: 'valid', name }]))
    expect(codes).toEqual(isWrong ? [`${name}-mishandled`] : [])
  })
}
