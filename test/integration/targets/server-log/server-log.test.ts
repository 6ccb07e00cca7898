import {
  appendFileSync,
  mkdtempSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openServerLog } from '../../../../src/targets/server-log/server-log.js'

function newFile(): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-log-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return join(folder, 'server.log')
}

async function follow(text: string) {
  const log = await openServerLog(text)
  onTestFinished(() => log.close())
  return async (isEnd = false) => (await log.read(isEnd)).map(({ name }) => name)
}

const panic = (what: string) => `panic: ${what}\n`
const named = (...whats: string[]) => whats.map((what) => `panic in Go: ${what}`)

test('follows a file from its end, across rotation and truncation', async () => {
  const file = newFile()
  writeFileSync(file, panic('old'))
  const read = await follow(file)
  expect(await read()).toEqual([])
  appendFileSync(file, panic('first'))
  expect(await read()).toEqual(named('first'))
  appendFileSync(file, panic('last words'))
  renameSync(file, `${file}.1`)
  writeFileSync(file, panic('new file'))
  expect(await read()).toEqual(named('last words', 'new file'))
  truncateSync(file)
  expect(await read()).toEqual([])
  appendFileSync(file, panic('after'))
  expect(await read()).toEqual(named('after'))
})

test('rejects a missing file', () =>
  expect(openServerLog(newFile())).rejects.toThrow('there is no such file'))

test("reads a command's output until the log is closed", async () => {
  const file = newFile()
  writeFileSync(file, 'ready\n')
  const read = await follow(`tail -n +1 -f ${file}`)
  appendFileSync(file, panic('new'))
  // A busy machine may need more than one read.
  let found: readonly string[] = []
  while (found.length === 0) found = await read(true)
  expect(found).toEqual(named('new'))
})

/**
 * Retries until the command fails. On a busy machine, it may fail so late that it seems to be
 * following a silent log.
 */
async function failureOf(command: () => string): Promise<string> {
  return openServerLog(command()).then(
    (log) => log.close().then(() => failureOf(command)),
    (error: Error) => error.message,
  )
}

test('reports a failing command', async () => {
  expect(await failureOf(() => 'cat /nowhere/at-all')).toMatch(/No such file/)
})

test('keeps the failure reason while the next attempt is still running', async () => {
  // The second attempt prints continuously until it is closed.
  const command = (tried = newFile()) =>
    `while test -e ${tried}; do echo waiting; sleep 0.02; done; touch ${tried}; echo no such container`
  expect(await failureOf(command)).toMatch(/no such container/)
})
