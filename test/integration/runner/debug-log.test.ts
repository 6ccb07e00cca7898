import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { replayInputs } from '../../../src/commands/replay/replay.js'
import { resolveSides } from '../../../src/config/settings.js'
import { nextScope } from '../../../src/config/surroundings.js'
import { DebugLog } from '../../../src/runner/lifecycle/debug-log.js'
import {
  PendingOperations,
  WAITING_MS,
} from '../../../src/runner/open-targets/pending-operations.js'
import { openSides } from '../../../src/runner/open-targets/sides.js'
import { newPlace } from '../../e2e/cli.js'

function readLog(folder = '') {
  const text = readFileSync(join(folder, 'goldeneye.log'), 'utf8')
  return {
    text,
    lines: text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  }
}

async function replay(options: { logLevel: string; digest?: boolean }) {
  const { folder } = newPlace()
  const file = join(folder, 'a.sql')
  writeFileSync(
    file,
    'CREATE TABLE payroll (i INTEGER);\nINSERT INTO payroll VALUES (1);\nFROM payroll;',
  )
  const where = { subject: 'duckdb', out: folder, known: false, isSilent: true }
  const { exitCode, report } = await replayInputs([file], { ...where, ...options })
  expect(exitCode).toBe(0)
  return readLog(report?.folder)
}

test('the debug level logs each connection and statement with its side', async () => {
  const { lines } = await replay({ logLevel: 'debug' })
  for (const side of ['reference', 'subject']) {
    const own = lines.filter((line) => line.side === side)
    const at = own.findIndex(({ sql }) => sql?.startsWith('FROM payroll'))
    expect(own[at]).toMatchObject({ msg: 'statement: started', connection: expect.any(Number) })
    expect(own[at + 1]).toMatchObject({ msg: 'statement: finished', result: '1 rows' })
    expect(own.map(({ msg }) => msg)).toEqual(
      expect.arrayContaining(['target opened', 'connect: finished', 'cleanup: finished']),
    )
  }
})

test('the default level logs no statement', async () => {
  expect((await replay({ logLevel: 'info' })).text).not.toContain('statement: started')
})

test('with --digest, the log has no SQL', async () => {
  const { lines } = await replay({ logLevel: 'debug', digest: true })
  const statements = lines.filter(({ msg }) => msg === 'statement: started')
  expect(new Set(statements.map(({ sql }) => sql))).toEqual(new Set(['***']))
})

test('fault commands and retries are logged', async () => {
  const { folder } = newPlace()
  const log = new DebugLog({ level: 'info', hidesSql: false, secrets: [] })
  const specs = resolveSides({ reference: 'none', subject: 'lab:nodes=1' })
  const opened = await openSides(specs, () => undefined, { logger: log.logger })
  log.openIn(folder)
  try {
    const { subject } = opened.sides
    const scope = nextScope()
    await subject.control?.act('kill', 'n1')
    await expect(subject.reset(scope)).rejects.toThrow()
    await subject.control?.act('start', 'n1')
    await subject.reset(scope)
    await subject.clean(scope)
  } finally {
    await opened.close()
    log.close()
  }
  expect(readLog(folder).lines.filter(({ msg }) => !msg.endsWith('still waiting'))).toMatchObject([
    { msg: 'target opened', side: 'subject' },
    { msg: 'fault command: running', action: 'kill', node: 'n1' },
    { msg: 'setup: failed', level: 'warn' },
    { msg: 'fault command: running', action: 'start' },
    { msg: 'setup: the target is reachable again', retry: 1 },
  ])
})

test('a statement that waits is named, and a secret is masked even where the SQL is clipped', async () => {
  const { folder } = newPlace()
  const secret = 'correct-h0rse/staple'
  const log = new DebugLog({ level: 'warn', hidesSql: false, secrets: [secret] })
  log.openIn(folder)
  let nowMs = 0
  const pending = new PendingOperations(() => nowMs)
  const sql = `SELECT '${'x'.repeat(1_980)}${secret}'`
  await pending.track({ log: log.logger, name: 'statement', fields: { sql } }, async () => {
    pending.logWaiting()
    nowMs = WAITING_MS
    pending.logWaiting()
  })
  pending.logWaiting()
  pending.close()
  log.close()
  const { text, lines } = readLog(folder)
  expect(lines).toMatchObject([{ msg: 'statement: still waiting', ms: WAITING_MS }])
  expect(text).toContain("SELECT 'xxx")
  expect(text).not.toContain('correct')
})
