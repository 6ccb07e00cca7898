import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { parseCaseWithLines } from '../../../../../src/cases/case-file.js'
import { runReplayCommand } from '../../../../../src/cli/handlers/replay/replay.js'
import { Barrier } from '../../../../../src/commands/replay/step/barrier.js'
import { Stepper } from '../../../../../src/commands/replay/step/stepper.js'
import { nextScope } from '../../../../../src/config/surroundings.js'
import { Interrupted, UsageError } from '../../../../../src/core/errors.js'
import type { Kept, Scope, Target } from '../../../../../src/core/target.js'
import { tryPlan } from '../../../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../../../src/execute/both-sides/trial-settings.js'
import type { ExecutionObserver } from '../../../../../src/execute/execute.js'
import { Dialogue } from '../../../../../src/report/terminal/dialogue.js'
import { ORACLES } from '../../../../../src/runner/registry.js'
import { absentTarget } from '../../../../../src/targets/absent.js'
import { openDuckDBTarget } from '../../../../../src/targets/duckdb/duckdb-target.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import { linesOf } from '../../../../unit/wire/backend.js'

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-step-'))
const LIMITS = { timeoutMs: 30_000 }
let sides: Sides

beforeAll(async () => {
  const reference = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
  const settings = { threads: '1', nested_loop_join_threshold: '0' }
  const subject = await openDuckDBTarget({ name: 'subject', directory, settings })
  sides = { reference, subject, profile: duckdb }
})

afterAll(async () => {
  await Promise.all([sides?.reference.close(), sides?.subject.close()])
  rmSync(directory, { recursive: true, force: true })
})

function run(
  text: string,
  watches: Readonly<Record<'reference' | 'subject', ExecutionObserver>>,
  signal?: AbortSignal,
) {
  const { case: one, lines } = parseCaseWithLines(text, 'x.sql')
  const settings = { ...LIMITS, nowNs: () => 0n, nextScope, watches, signal }
  const trial = () => tryPlan(one.plan, sides, ORACLES, settings)
  return { one: { name: 'x.sql', loaded: { case: one, lines, found: 0, skipped: [] } }, trial }
}

const CASE = `CREATE TABLE t (i INTEGER);
INSERT INTO t VALUES (1), (NULL);
SELECT i, current_setting('nested_loop_join_threshold')::VARCHAR AS n FROM t;
-- @session b
SELECT 'the end' AS e;`

/** Steps through the case with these input lines, and returns the output. */
async function stepThrough(keys: readonly string[]) {
  const input = new PassThrough()
  const written: string[] = []
  const output = { write: (text: string) => written.push(text) }
  const dialogue = new Dialogue(input, output, new AbortController().signal)
  const watches = { reference: none(), subject: none() }
  const { one, trial } = run(CASE, watches)
  let copies = 0
  const newFolder = () => {
    copies += 1
    return join(directory, `copy-${copies}`)
  }
  const options = { dialogue, oracles: ORACLES, profile: duckdb, newFolder }
  const stepper = new Stepper(one, options)
  watches.reference = stepper.watch('reference')
  watches.subject = stepper.watch('subject')
  input.write(`${keys.join('\n')}\n`)
  input.end()
  const ended = await trial().then(
    ({ evidence }) => `${evidence.subject.records.length} steps`,
    (error: unknown) => (error instanceof Interrupted ? 'interrupted' : Promise.reject(error)),
  )
  dialogue.close()
  const text = written
    .join('')
    .replaceAll(/\[Enter[^\]]*\] /g, '> ')
    .replaceAll(directory, '')
  return { text, ended }
}

function none(): ExecutionObserver {
  return { before: () => undefined }
}

test('shows only the results of the subject if there is no reference', async () => {
  const both = sides
  onTestFinished(() => {
    sides = both
  })
  sides = { ...both, reference: absentTarget }
  const { text } = await stepThrough(['', '', '', '', ''])
  expect(text).toMatch(/ subject {4}done \(idle\)/)
  expect(text).not.toContain('reference')
})

test('shows each statement, then the results of both sides', async () => {
  const { text, ended } = await stepThrough(['', 'n', '', 'x', '', ''])
  expect(ended).toBe('4 steps')
  expect(text).toMatchInlineSnapshot(`
    "x.sql:1: step 1 of 4, session a, simple
        CREATE TABLE t (i INTEGER)
    >   reference  done (idle)
      subject    done (idle)
    x.sql:2: step 2 of 4, session a, simple
        INSERT INTO t VALUES (1), (NULL)
    >   reference  2 rows changed (idle)
      subject    2 rows changed (idle)
    x.sql:3: step 3 of 4, session a, simple
        SELECT i, current_setting('nested_loop_join_threshold')::VARCHAR AS n FROM t
    >   reference  2 rows (idle)
            i INTEGER | n VARCHAR
            1 | 5
            NULL | 5
      subject    2 rows (idle)
            i INTEGER | n VARCHAR
            1 | 0
            NULL | 0
      ✗ expected (1 | 5), got (1 | 0)
    x.sql:5: step 4 of 4, session b, simple
        SELECT 'the end' AS e
    > unknown command "x"
    >   reference  1 row (idle)
            e VARCHAR
            the end
      subject    1 row (idle)
            e VARCHAR
            the end
    x.sql: end of the case, nothing is cleaned up yet
    > "
  `)
})

test('c continues to the end and prints only mismatches', async () => {
  const { text, ended } = await stepThrough(['c'])
  expect(ended).toBe('4 steps')
  expect(text).not.toContain('rows changed')
  expect(text).toMatch(/step 3, line 3:\n {2}reference/)
})

test('s saves a copy of in-process databases, and q quits', async () => {
  const { text, ended } = await stepThrough(['', '', 's', 'q'])
  expect(ended).toBe('interrupted')
  expect(text).toContain('duckdb /copy-1/reference.duckdb')
  expect(existsSync(join(directory, 'copy-2', 'subject.duckdb'))).toBe(true)
})

test('quits at the end of the input', async () => {
  expect((await stepThrough([''])).ended).toBe('interrupted')
})

test('the barrier does not wait for a side that has left', async () => {
  const met: string[] = []
  const meeting = new Barrier<string>(async (all) => void met.push([...all.values()].join('+')))
  const both = [meeting.arrive('subject', 'b1'), meeting.arrive('reference', 'a1')]
  await Promise.all(both)
  const alone = meeting.arrive('subject', 'b2')
  meeting.leave('reference')
  await alone
  await meeting.arrive('subject', 'b3')
  expect(met).toEqual(['a1+b1', 'b2', 'b3'])
})

test('an error in the barrier action rejects both sides', async () => {
  const meeting = new Barrier<string>(() => Promise.reject(new Interrupted()))
  const both = [meeting.arrive('subject', ''), meeting.arrive('reference', '')]
  const ended = await Promise.allSettled(both)
  expect(ended.map(({ status }) => status)).toEqual(['rejected', 'rejected'])
})

test('aborting in the middle of a statement drops the objects of the case', async () => {
  const controller = new AbortController()
  const abortSoon: ExecutionObserver = {
    before: ({ records }) => {
      if (records.length === 1) setTimeout(() => controller.abort(), 50)
    },
  }
  const endless = 'range(100000000) a, range(100000) b WHERE (a.range * b.range) % 7 = 3'
  const text = `CREATE TABLE t (i INTEGER); SELECT count(*) FROM ${endless}; SELECT 1;`
  const { trial } = run(text, { reference: abortSoon, subject: none() }, controller.signal)
  await expect(trial()).rejects.toThrow(Interrupted)
  for (const side of [sides.reference, sides.subject]) {
    expect(await ask(side, "SELECT count(*) FROM duckdb_tables() WHERE table_name = 't'")).toEqual([
      expect.stringContaining('0'),
    ])
  }
})

async function ask(target: Target, ...statements: readonly string[]): Promise<readonly string[]> {
  const scope = nextScope()
  await target.reset(scope)
  try {
    const session = await target.open('any', scope)
    const lines: string[] = []
    for (const sql of statements)
      lines.push(...linesOf(await session.send({ sql, params: [], delivery: 'simple' }, LIMITS)))
    return lines
  } finally {
    await target.clean(scope)
  }
}

const MADE = `CREATE TABLE z (i INTEGER PRIMARY KEY);
INSERT INTO z VALUES (7);
CREATE TABLE aa (i INTEGER REFERENCES z(i));
INSERT INTO aa VALUES (7);
CREATE VIEW v AS SELECT i + 1 AS j FROM aa;
CREATE TABLE g (i INTEGER, j INTEGER GENERATED ALWAYS AS (i + 1));
INSERT INTO g VALUES (1);
ATTACH ':memory:' AS \${db:other};
CREATE TABLE \${db:other}.main.o (s VARCHAR);
INSERT INTO \${db:other}.main.o VALUES ('there');`

test('kept databases can be reopened, and a note lists what was not copied', async () => {
  const kept: { scope: Scope; what: Kept }[] = []
  const keeper: ExecutionObserver = {
    ...none(),
    keep: async (target, scope) => {
      const what = await target.keep?.(scope, join(directory, 'kept', target.facts.name))
      if (what) kept.push({ scope, what })
    },
  }
  await run(MADE, { reference: keeper, subject: none() }).trial()
  const [{ scope, what } = expect.fail('nothing was kept')] = kept
  const folder = join(directory, 'kept', 'reference')
  expect(what).toEqual({
    shells: [
      {
        command: `duckdb ${folder}/reference.duckdb`,
        first: `ATTACH '${folder}/reference-other.duckdb' AS "${scope.schema}_other"; USE "${scope.schema}";`,
      },
    ],
    cleanUp: [`rm -r ${folder}`],
    notes: [expect.stringMatching(/^the rows of g are not in the copy: Binder Error/)],
  })
  const lines = await ask(
    sides.reference,
    `ATTACH '${folder}/reference.duckdb' AS kept (READ_ONLY)`,
    `ATTACH '${folder}/reference-other.duckdb' AS other (READ_ONLY)`,
    `SELECT j FROM kept."${scope.schema}".v`,
    'SELECT s FROM other.main.o',
    `SELECT count(*) FROM duckdb_schemas() WHERE schema_name = '${scope.schema}' AND database_name = 'memory'`,
    'DETACH kept',
    'DETACH other',
  )
  expect(lines.slice(2, 5)).toEqual([
    expect.stringContaining('8'),
    expect.stringContaining('there'),
    expect.stringContaining('0'),
  ])
})

test.each([
  [['a.sql', 'b.sql'], { keep: true }, '--keep requires a single case, got 2', 'a.sql --keep'],
  [['a.sql'], { step: true }, 'requires an interactive terminal', 'in a terminal'],
  [
    ['a.sql'],
    { keep: true },
    'the temporary lab is removed when this command exits',
    'goldeneye lab up',
  ],
  [['secret.sql'], {}, 'secret.sql:2: the secret key is not set', 'export GOLDENEYE_SECRET_KEY'],
])('rejects replay %j %j before starting anything', async (names, flags, says, next) => {
  const texts = {
    'a.sql': 'SELECT 1;',
    'b.sql': 'SELECT 1;',
    'secret.sql': '\nFROM ${secret:key};',
  }
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(directory, name), text)
  const files = names.map((name) => join(directory, name))
  // The tests themselves may run in a terminal.
  Object.defineProperty(process.stdin, 'isTTY', { value: false, configurable: true })
  const refused = await runReplayCommand(files, flags).catch((error: unknown) => error)
  if (!(refused instanceof UsageError)) throw refused
  expect(refused.message).toContain(says)
  expect(refused.hint).toContain(next)
})
