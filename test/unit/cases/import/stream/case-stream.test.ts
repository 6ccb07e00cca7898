import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { LOG_FORMATS, writeServerLog } from '../../../../../bench/parts/server-log.js'
import { loadCase } from '../../../../../src/cases/import/load.js'
import { openCaseStream } from '../../../../../src/cases/import/stream/case-stream.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-stream-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const SMALL_PIECES = { pieceLength: 3_000 }

async function readInPieces(path: string, options = SMALL_PIECES) {
  const stream = await openCaseStream(path, options)
  const parts = []
  for await (const part of stream.parts()) parts.push(part)
  return {
    pieces: parts.filter(({ steps }) => steps.length > 0).length,
    steps: parts.flatMap(({ steps }) => steps),
    lines: parts.flatMap(({ lines }) => lines),
    sessions: parts.at(-1)?.sessions,
    skipped: stream.skipped(),
  }
}

test.each(LOG_FORMATS)(
  'a %s file gives the same steps streamed as loaded whole',
  async (format) => {
    const path = join(folder, `app.${format}`)
    writeServerLog(path, { statements: 600, sessions: 5, format })
    const { case: whole } = await loadCase(path)
    const { pieces, steps, lines, sessions } = await readInPieces(path)
    expect(pieces).toBeGreaterThan(10)
    expect(steps).toEqual(whole.plan.steps)
    expect(sessions).toEqual(whole.plan.sessions)
    expect(lines.slice(0, 3)).toEqual([1, 2, 3])
    writeFileSync(`${path}.gz`, gzipSync(readFileSync(path)))
    expect((await readInPieces(`${path}.gz`)).steps).toEqual(whole.plan.steps)
  },
)

/**
 * Lines of a stderr log in which the second session waits for the first, with multi-line statements
 * and errors.
 */
const WAITING = [
  ['a', 'LOG:  statement: CREATE TABLE t (k int,\n\tv text)'],
  ['a', 'LOG:  statement: BEGIN'],
  ['a', "LOG:  statement: UPDATE t SET v = 'x\r' WHERE k = 1"],
  ['b', "LOG:  statement: UPDATE t SET v = 'y' WHERE k = 1"],
  ['a', 'LOG:  statement: SELECT 1'],
  ['a', 'ERROR:  relation "gone" does not exist at character 15\n'],
  ['a', 'STATEMENT:  SELECT * FROM gone'],
  ['a', 'LOG:  statement: COMMIT'],
  ['b', 'LOG:  statement: SELECT * FROM t'],
] as const

test('detects lock waits and errors across chunk boundaries', async () => {
  const lines = Array.from({ length: 20 }, (_, round) =>
    WAITING.map(([session, text], at) => {
      const ms = String(round * 20 + at).padStart(3, '0')
      const pid = session === 'a' ? 71 : 72
      return `2026-01-02 03:04:05.${ms} UTC [${pid}] ${text}`
    }),
  )
  const path = join(folder, 'waiting.log')
  writeFileSync(path, `${lines.flat().join('\n')}\n`)
  const { case: whole } = await loadCase(path)
  expect(JSON.stringify(whole.plan.steps)).toContain('"waits":true')
  const { pieces, steps } = await readInPieces(path, { pieceLength: 700 })
  expect(pieces).toBeGreaterThan(5)
  expect(steps).toEqual(whole.plan.steps)
})

test('rejects a broken line with its number before yielding any chunk', async () => {
  const path = join(folder, 'broken.jsonl')
  writeServerLog(path, { statements: 300, sessions: 3, format: 'jsonl' })
  const lines = readFileSync(path, 'utf8').split('\n')
  writeFileSync(path, lines.with(249, '{"kind":"sql"').join('\n'))
  await expect(openCaseStream(path, SMALL_PIECES)).rejects.toThrow(/broken\.jsonl:250: /)
  const bytes = Buffer.from(lines.join('\n'))
  bytes[lines.slice(0, 120).join('\n').length + 10] = 0xff
  writeFileSync(path, bytes)
  await expect(openCaseStream(path, SMALL_PIECES)).rejects.toThrow(/broken\.jsonl:121: .*not UTF-8/)
})
