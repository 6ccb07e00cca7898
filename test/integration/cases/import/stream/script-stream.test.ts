import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { loadCase } from '../../../../../src/cases/import/load.js'
import { isLargeFile, openCaseStream } from '../../../../../src/cases/import/stream/case-stream.js'
import type { Step } from '../../../../../src/core/plan.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-scripts-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

async function inPieces(path: string, pieceLength: number) {
  const stream = await openCaseStream(path, { pieceLength })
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

function written(name: string, text: string | Uint8Array): string {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}

/**
 * SQL in which a semicolon or line feed does not end the statement, or in which one line affects
 * later ones.
 */
const ROUND = `
CREATE TABLE t (k INTEGER, v VARCHAR); -- it's a comment; with a semicolon
INSERT INTO t VALUES (1, 'one;
two'), (2, $$ three;
$$);
/* a comment;
   in two lines */ SELECT v FROM t
  WHERE k = :least;
\\set least 2
\\echo it's no SQL; not at all
.mode csv
SELECT 1 \\; SELECT 2;
SELECT k FROM t \\gx
\\if false
SELECT 'left out';
\\else
SELECT 'there';
\\endif
-- @session b
-- @expect catalog
SELECT * FROM gone;
-- @batch
SELECT 3; SELECT 4
-- @end
COPY t (k, v) FROM stdin;
1	it's; a value
\\.
CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT 1; SELECT 2; END;
\\copy t from stdin
3	three
\\.
-- @session a
DROP TABLE t;
`

describe('a large script', () => {
  test.each([60, 333, 2_000])(
    'gives the same steps in chunks of %i as when loaded whole',
    async (length) => {
      const path = written(`script-${length}.sql`, `\\set least 1\n${ROUND.repeat(12)}SELECT 'end'`)
      const { case: whole, lines: wholeLines, skipped } = await loadCase(path)
      const { pieces, steps, lines, sessions, skipped: left } = await inPieces(path, length)
      expect(pieces).toBeGreaterThan(3)
      expect(steps).toEqual(whole.plan.steps)
      expect(lines).toEqual(wholeLines)
      expect(sessions).toEqual(whole.plan.sessions)
      expect(left).toEqual(skipped)
    },
  )

  test('is rejected with the line of an unclosed quote', async () => {
    const path = written('open-quote.sql', `${'SELECT 1;\n'.repeat(100)}SELECT 'open;\nSELECT 2;\n`)
    await expect(openCaseStream(path, { pieceLength: 50 })).rejects.toThrow(
      /open-quote\.sql:101: .*never ends/,
    )
  })

  test('is read in its declared encoding', async () => {
    const text = `SET client_encoding = 'WIN1252';\n${"SELECT 'Größe';\n".repeat(50)}`
    const path = written('western.sql', Buffer.from(text, 'latin1'))
    const { steps } = await inPieces(path, 100)
    expect(steps).toEqual((await loadCase(path)).case.plan.steps)
    expect(JSON.stringify(steps.at(-1))).toContain('Größe')
  })

  test('is not streamed if it is a case file', async () => {
    expect(
      await isLargeFile(written('own.sql', '-- goldeneye case 1\nSELECT 1;\n'), { fromBytes: 0 }),
    ).toBe(false)
    expect(await isLargeFile(written('plain.sql', 'SELECT 1;\n'), { fromBytes: 0 })).toBe(true)
  })
})

const ROWS = Array.from({ length: 300 }, (_, id) => `${id}\tnote ${id}\t{${id},1}`)

const DUMP = `--
-- PostgreSQL database dump
--
\\restrict abc
SET statement_timeout = 0;
SELECT pg_catalog.set_config('search_path', '', false);
CREATE TABLE public.notes (
    id integer NOT NULL,
    note text,
    marks integer[]
);
ALTER TABLE public.notes OWNER TO app;
CREATE TABLE public.tags (tag text);
COPY public.notes (id, note, marks) FROM stdin;
${ROWS.join('\n')}
\\.
COPY public.tags (tag) FROM stdin;
\\.
CREATE INDEX a_note ON public.notes USING btree (note);
ALTER TABLE ONLY public.notes
    ADD CONSTRAINT notes_pkey PRIMARY KEY (id);
\\unrestrict abc
`

describe('a large dump', () => {
  test('splits a long COPY into several statements', async () => {
    const path = written('dump.sql', DUMP)
    const { steps, lines, skipped } = await inPieces(path, 1_000)
    const texts = steps.map((step) => (step.kind === 'statement' ? step.statement : undefined))
    const copies = texts.filter((one) => one?.sql.startsWith('COPY public.notes'))
    expect(copies.length).toBeGreaterThan(3)
    const data = copies.map((one) =>
      one?.copyData && 'text' in one.copyData ? one.copyData.text : '',
    )
    expect(data.join('')).toBe(`${ROWS.join('\n')}\n`)
    const at = texts.indexOf(copies[2])
    const [firstRow = ''] = data[2]?.split('\n') ?? []
    expect(DUMP.split('\n')[(lines[at] ?? 0) - 1]).toBe(firstRow)
    const whole = await loadCase(path)
    const others = (all: readonly Step[]) =>
      all.filter((step) => !JSON.stringify(step).includes('COPY public.notes'))
    expect(others(steps)).toEqual(others(whole.case.plan.steps))
    expect(skipped).toEqual(whole.skipped)
  })

  test('is rejected if it is truncated inside COPY data', async () => {
    const path = written('cut-off.sql', DUMP.slice(0, DUMP.indexOf('200\tnote')))
    await expect(openCaseStream(path, { pieceLength: 500 })).rejects.toThrow(
      /COPY data is not terminated/,
    )
  })
})
