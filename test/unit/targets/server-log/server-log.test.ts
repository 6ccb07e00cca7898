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

test('a file is followed from its end on, and when it is rotated or truncated', async () => {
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

test('a file that is not there is a mistake of the user', () =>
  expect(openServerLog(newFile())).rejects.toThrow('there is no such file'))

test('what a command prints is read until it is closed', async () => {
  const file = newFile()
  writeFileSync(file, 'ready\n')
  const read = await follow(`tail -n +1 -f ${file}`)
  appendFileSync(file, panic('new'))
  // A busy machine may need more than one look.
  let found: readonly string[] = []
  while (found.length === 0) found = await read(true)
  expect(found).toEqual(named('new'))
})

/** On a busy machine a command may take so long to fail that it seems to follow a silent log: it is tried again. */
async function failureOf(command: () => string): Promise<string> {
  return openServerLog(command()).then(
    (log) => log.close().then(() => failureOf(command)),
    (error: Error) => error.message,
  )
}

test('a command that fails is a mistake of the user', async () => {
  expect(await failureOf(() => 'cat /nowhere/at-all')).toMatch(/No such file/)
})

test('the reason of a failure stays when the next try is still running', async () => {
  // The second try is never quiet, and runs until it is closed.
  const command = (tried = newFile()) =>
    `while test -e ${tried}; do echo waiting; sleep 0.02; done; touch ${tried}; echo no such container`
  expect(await failureOf(command)).toMatch(/no such container/)
})
