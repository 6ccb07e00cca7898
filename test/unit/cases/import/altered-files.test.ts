import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { LOG_FORMATS, writeServerLog } from '../../../../bench/parts/server-log.js'
import { encodeText } from '../../../../src/cases/blob.js'
import { loadCase } from '../../../../src/cases/import/load.js'
import { openCaseStream } from '../../../../src/cases/import/stream/case-stream.js'
import { readContract } from '../../../../src/commands/probe/contract/contract-file.js'
import { validateJournalFile } from '../../../../src/commands/reduce/reduce-journal.js'
import { loadConfig } from '../../../../src/config/config.js'
import { UsageError } from '../../../../src/core/errors.js'
import { statementsOf } from '../../../../src/core/plan.js'
import { readEvents } from '../../../../src/report/read-events.js'
import { readGuidance } from '../../../../src/runner/guidance/guidance-file.js'
import { readProfileFile } from '../../../../src/targets/profile/profile-file.js'

/**
 * Fuzzes the readers with this project's files, with parts removed, duplicated or replaced by
 * hostile text. Each file must be read or rejected with a UsageError, and no small file may expand
 * hugely.
 */

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-altered-'))
afterAll(() => rmSync(folder, { recursive: true }))

const at = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url))
const filesIn = (path: string) => readdirSync(at(path)).map((name) => at(`${path}/${name}`))

const logs = LOG_FORMATS.map((format) => {
  const path = join(folder, `sample.${format}`)
  writeServerLog(path, { statements: 12, sessions: 3, format })
  return path
})

const DUMP = `-- PostgreSQL database dump
SET client_encoding = 'UTF8';
CREATE TABLE public.t (a integer NOT NULL, b numeric(10,2), c jsonb DEFAULT '{}'::jsonb);
COPY public.t (a, b, c) FROM stdin;
1\t1.50\t\\N
\\.
ALTER TABLE ONLY public.t ADD CONSTRAINT t_pkey PRIMARY KEY (a);
`
const SCRIPT = `\\set n 5
\\if :{?n}
SELECT :'n', $a$x$a$ \\gset p_
\\else
\\copy t from stdin
1
\\.
\\endif
SELECT :n \\; SELECT 2 \\g
`
const RECORDED = `{"kind":"sql","session":"s","n":1,"ts_us":1790000000000000,"sql":"SELECT $1","delivery":"extended","params":[{"type":"INTEGER","text":"5"}],"fetch_rows":2}
{"kind":"client","session":"s","of":1,"done":true}
`
const GUIDANCE =
  '{"goldeneye":"guidance 1","weights":{"JOIN":2},"words":{"JOIN":[5,1,2]},"plans":["a1"]}'

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

/** The most SQL, in characters, that a small file may expand to. */
const GIVEN_MAX = 2_000_000

async function asCase(path: string): Promise<void> {
  const { case: loaded } = await loadCase(path, { isDuckDB: false })
  const given = statementsOf(loaded.plan).reduce((sum, { sql }) => sum + 1 + sql.length, 0)
  expect(given).toBeLessThan(GIVEN_MAX)
}

async function inPieces(path: string): Promise<void> {
  const stream = await openCaseStream(path, { pieceLength: 200, isDuckDB: false })
  for await (const _ of stream.parts());
}

const READERS: readonly (readonly [string, readonly string[], (path: string) => unknown])[] = [
  ['cases', [...filesIn('promises/stored/cases'), ...filesIn('promises/stored/known')], asCase],
  ['files of users', filesIn('e2e/user-files'), asCase],
  ['logs and traces', [...logs, written('recorded.jsonl', RECORDED)], asCase],
  ['logs and traces in pieces', [...logs, written('recorded.jsonl', RECORDED)], inPieces],
  ['dumps and scripts', [written('dump.sql', DUMP), written('script.sql', SCRIPT)], asCase],
  ['dumps and scripts in pieces', [join(folder, 'dump.sql'), join(folder, 'script.sql')], inPieces],
  ['profiles', filesIn('promises/stored/profiles'), readProfileFile],
  ['contracts', filesIn('promises/stored/profiles'), readContract],
  ['guidance', [written('guidance.json', GUIDANCE)], readGuidance],
  ['config files', filesIn('promises/stored/settings'), loadConfig],
  ['journals', filesIn('promises/stored/reductions'), validateJournalFile],
  ['events', filesIn('promises/stored/runs').map((run) => join(run, 'events.ndjson')), readEvents],
]

const HOSTILE = [
  ...["'", '"', '$a$', '/*', '--', ';', '\\', '\\.', '\n', '\r\n', '\t', '\0', '\ud800', ',', ':'],
  ...[
    '1e400',
    '-1',
    '99999999999999999999',
    '0.5',
    'NaN',
    'null',
    '{}',
    '[]',
    '""',
    '('.repeat(3_000),
  ],
  ...[
    '['.repeat(3_000),
    '{"a":'.repeat(3_000),
    '\n-- @batch\n',
    '\n-- @cancel zz\n',
    '\nendloop\n',
  ],
  ...[
    '\nloop i 0 99999\n',
    '\n\\set a :a:a\n',
    '\n\\i .\n',
    '__proto__',
    'constructor',
    ' '.repeat(3_000),
  ],
]

const change = fc.record({
  from: fc.nat({ max: 9_999 }),
  length: fc.oneof(fc.constant(0), fc.nat({ max: 60 })),
  put: fc.option(fc.nat({ max: HOSTILE.length - 1 }), { nil: undefined }),
})

/** Replaces each chosen part with a hostile text, or duplicates it. */
function altered(text: string, changes: readonly { from: number; length: number; put?: number }[]) {
  return changes.reduce((current, { from, length, put }) => {
    const start = Math.floor((from / 10_000) * current.length)
    const part = current.slice(start, start + length)
    return (
      current.slice(0, start) +
      (put === undefined ? part + part : HOSTILE[put]) +
      current.slice(start + length)
    )
  }, text)
}

test.each(READERS)('corrupted %s are read or rejected with a message', async (_, samples, read) => {
  const runs = Number(process.env.ALTERED_RUNS ?? 60)
  await fc.assert(
    fc.property(
      fc.constantFrom(...samples),
      fc.array(change, { minLength: 1, maxLength: 4 }),
      async (sample, changes) => {
        const text = altered(readFileSync(sample, 'utf8'), changes)
        const isBlob = sample.endsWith('.blob')
        const path = isBlob ? text : written(`altered-${basename(sample)}`, text)
        try {
          await read(path)
        } catch (error) {
          if (!(error instanceof UsageError)) throw error
          expect(error.message.length).toBeLessThan(2_000)
        }
      },
    ),
    { numRuns: runs },
  )
})

test('a blob with corrupted text is read or rejected with a message', async () => {
  const text = readFileSync(at('promises/stored/cases/everything.case.sql'), 'utf8')
  await fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 3 }), async (changes) => {
      await asCase(encodeText(altered(text, changes))).catch((error) =>
        expect(error).toBeInstanceOf(UsageError),
      )
    }),
    { numRuns: 30 },
  )
})
