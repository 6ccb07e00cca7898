import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { FrameReader } from '../../src/wire/server/frame-reader.js'
import { serializeMessage } from '../../src/wire/server/messages.js'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit, lab, newProject, SMALL } from './check-project.js'
import { eventsOf, goldeneye, newPlace } from './cli.js'
import { unrulyServer } from './unruly-server.js'

/**
 * Starts a server that drops a message if `lost` matches the previous message, a newline and this
 * message's type. `after` limits this to responses to matching requests. Returns the URL.
 */
async function serverWithout(lost: RegExp, after = /^/): Promise<string> {
  const { port } = await startServer()
  const proxy = createServer((client) => {
    const server = connect(port, '127.0.0.1')
    const frames = new FrameReader()
    const next = () => frames.nextMessage(1 << 28)
    let before = ''
    let isMeant = false
    // Answer the TLS request here, because the reply is a bare byte and not a framed message.
    client.on('data', (bytes: Buffer) => {
      isMeant = after.test(bytes.toString('latin1'))
      if (bytes.length === 8 && bytes[0] === 0) client.write('N')
      else server.write(bytes)
    })
    server.on('data', (bytes: Buffer) => {
      frames.push(bytes)
      for (let frame = next(); frame; frame = next()) {
        if (!isMeant || !lost.test(`${before}\n${frame.type}`))
          client.write(serializeMessage(frame))
        before = frame.type + frame.body.toString('latin1', 0, 200)
      }
    })
    client
      .setNoDelay()
      .on('close', () => server.destroy())
      .on('error', () => {})
    server
      .setNoDelay()
      .on('close', () => client.end())
      .on('error', () => {})
  }).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  onTestFinished(() => void proxy.close())
  return `postgres://u@127.0.0.1:${(proxy.address() as AddressInfo).port}/lab`
}

async function replayed(text: string, lost: RegExp, ...flags: readonly string[]) {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), `-- goldeneye case 1\n-- @session a\n${text}\n`)
  const subject = ['--subject', await serverWithout(lost)]
  return goldeneye(place, ['replay', 'a.sql', ...subject, ...flags])
}

const FAULTS = [
  {
    text: "-- @delivery extended\nSELECT 'duck'::INTEGER;",
    lost: /^E.*duck.*\nZ$/s,
    headline: '✗ No ReadyForQuery follows an error, so the client hangs',
  },
  {
    text: 'CREATE TABLE t (i INTEGER);\nINSERT INTO t FROM range(77);',
    lost: /^CINSERT 0 77.*\nZ$/s,
    headline: '✗ No ReadyForQuery follows INSERT INTO t',
  },
  {
    text: '-- @delivery extended messages=PDHBE\nSELECT 1;',
    lost: /\nt$/,
    headline: 'RowDescription comes without a ParameterDescription before it',
  },
  {
    text: '-- @batch\n;\n-- @end',
    lost: /\nI$/,
    headline: 'The server sends an unexpected ReadyForQuery for an empty statement',
  },
]

test.each(FAULTS)('$headline', { timeout: 900_000 }, async ({ text, lost, headline }) => {
  const { code, stdout, stderr } = await replayed(text, lost, '--timeout', '5s')
  expect(stdout, stderr).toContain(headline)
  expect(code).toBe(1)
})

test('the same statements agree if no message is dropped', { timeout: 900_000 }, async () => {
  const { code, stdout } = await replayed(FAULTS.map(({ text }) => text).join('\n'), /^$/)
  expect(code, stdout).toBe(0)
})

test('a known missing ReadyForQuery does not hide a missing response', {
  timeout: 900_000,
}, async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), 'SELECT 77;\n')
  const replay = (url: string) =>
    goldeneye(place, ['replay', 'a.sql', '--subject', url, '--timeout', '5s'])
  await replay(await serverWithout(/^CSELECT 1.*\nZ$/s, /SELECT 77/))
  const id = String(eventsOf(place).find(({ type }) => type === 'finding-closed')?.id)
  const why = ['--issue', 'https://example.com/1', '--reason', 'it is not ready']
  expect((await goldeneye(place, ['known', 'add', id, ...why])).code).toBe(0)
  const silent = await unrulyServer({ does: 'does not answer', at: /SELECT 77/ })
  const { code, stdout } = await replay(silent.url)
  expect(stdout).toContain('CRASHES AND HANGS (1)\n✗ The server does not answer SELECT 77')
  expect(code).toBe(1)
})

test('a wrong value behind a missing BindComplete fails replay and check, and the fix does not', {
  timeout: 900_000,
  tags: 'slow',
}, async () => {
  const place = newProject(`-- goldeneye case 1
CREATE TABLE t (d DOUBLE);
-- @delivery extended
INSERT INTO t VALUES ('nan');
SELECT d FROM t;
`)
  const both = [...lab('bind-unconfirmed+nan-as-null'), '--reduce-budget', '0']
  const output = await expectExit(place, ['replay', 'corpus/a.sql', ...both], 1)
  expect(output).toContain('The server does not answer Bind')
  expect(output).toContain('WRONG RESULTS (1)')
  await expectExit(place, ['check', ...SMALL, ...lab('bind-unconfirmed')], 0)
  await expectExit(place, ['check', ...both], 1)
  await expectExit(place, ['check', '--update', ...both], 0)
  await expectExit(place, ['check', ...lab('nan-as-null')], 0)
})
