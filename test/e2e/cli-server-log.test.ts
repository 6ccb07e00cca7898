import { appendFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { eventsOf, goldeneye, newPlace } from './cli.js'

const REPORT = `==7==ERROR: AddressSanitizer: heap-use-after-free on address 0x602000000014 at pc 0x56 bp 0x7f
    #0 0x5626b92ed89f in digest::length(char const*) /src/digest.cc:7
    #1 0x5626b92ec4ba in plan /src/plan.cc:8
SUMMARY: AddressSanitizer: heap-use-after-free /src/digest.cc:7 in digest::length(char const*)
`

/** Starts a DuckDB server that logs a sanitizer report whenever a client sends md5(). Returns its URL. */
async function faultyServer(log: string): Promise<string> {
  const { port } = await startServer()
  const server = createServer((client) => {
    const behind = connect(port, '127.0.0.1').on('error', () => undefined)
    client
      .on('error', () => undefined)
      .on('data', (bytes) => {
        if (bytes.includes('md5(')) appendFileSync(log, REPORT)
      })
    client.pipe(behind).pipe(client)
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  return `postgres://u@127.0.0.1:${(server.address() as AddressInfo).port}/db`
}

const SCRIPT = `CREATE TABLE t (i INTEGER, v VARCHAR);
INSERT INTO t VALUES (1, 'a');
SELECT i, md5(v) AS m FROM t WHERE i > 0;
SELECT count(*) FROM t;
`

test('a sanitizer report becomes a finding with a minimal statement', async () => {
  const place = newPlace()
  const log = join(place.folder, 'server.log')
  writeFileSync(log, REPORT.replaceAll('digest', 'before'))
  writeFileSync(join(place.folder, 'a.sql'), SCRIPT)
  const url = await faultyServer(log)
  const args = ['replay', 'a.sql', '--subject', url, '--server-log', log]
  const { code, stdout } = await goldeneye(place, args)
  expect(stdout).toContain('AddressSanitizer: heap-use-after-free in digest::length < plan')
  expect(code).toBe(1)
  const findings = eventsOf(place).filter(({ type }) => type === 'finding-closed')
  expect(findings).toHaveLength(1)
  expect(findings[0]).toMatchObject({ status: 'confirmed' })
  expect(findings[0]?.case).toMatch(/\nSELECT md5\([^\n]*\n$/)
})
