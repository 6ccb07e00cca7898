import { describe, expect, test } from 'vitest'
import { chooseReader } from '../../../../../src/cases/import/format.js'
import { convertScript } from '../../../../../src/cases/import/stream/script-steps.js'
import { logLine } from '../inputs.js'

const fence = (text: string, language = 'sql'): string => `\`\`\`${language}\n${text}\n\`\`\`\n`

function read(text: string) {
  expect(chooseReader(text, 'input').format).toBe('sql')
  const { plan, reading, skipped } = convertScript(text, 'input')
  const steps = plan.steps.map(
    (step) => `${step.session}: ${step.kind === 'statement' ? step.statement.sql : step.kind}`,
  )
  const doubts = (reading.doubts ?? []).map(({ kind, line }) => `${kind} at ${line}`)
  return { steps, doubts, skipped, form: reading.form }
}

describe('sessions', () => {
  const STEPS = ['a: BEGIN', 'b: DELETE FROM p', 'a: COMMIT']
  const SQL = ['BEGIN;', 'DELETE FROM p;', 'COMMIT;']
  const LABELS = [
    ['Connection 1:', 'Connection 2:', 'Connection 1:'],
    ['**Session A**', '**Session B**', '**Session A** (again)'],
    ['### Terminal #1', '### Terminal #2', '### Terminal #1'],
    ['T1', 'T2', 'T1'],
    ['conn1', 'conn2', 'conn1'],
    ['Client 1', 'Client 2', 'Client 1'],
    ['Transaction one:', 'Transaction two:', 'Transaction one:'],
    ['Start here:', 'In another session:', 'Back in the first session:'],
    [
      '1. In session 1, begin:',
      '2. In session 2 (while session 1 is open):',
      '3. Now commit in session 1:',
    ],
    ['first connection', 'Meanwhile, on a second connection', 'In the other connection'],
  ]

  test.each(LABELS)('follow the labels %j and %j', (...labels) => {
    const write = (print: (label: string, sql: string) => string): string =>
      SQL.map((sql, at) => print(labels[at] ?? '', sql)).join('\n')
    const expected = { steps: STEPS, doubts: [] }
    expect(read(write((label, sql) => `${label}\n${fence(sql)}`))).toMatchObject(expected)
    expect(read(write((label, sql) => `-- ${label}\n${sql}`))).toMatchObject(expected)
    expect(read(write((label, sql) => `${sql} -- ${label}`))).toMatchObject(expected)
  })

  test.each([
    ['one=# ', 'two=# ', 'one=*# '],
    ['me@db=> ', 'you@db=> ', 'me@db=*> '],
    ['db (pid: 41) =# ', 'db (pid: 42) =# ', 'db (pid: 41) =*# '],
    ['T1> ', 'T2> ', 'T1> '],
    ['T1: ', 'T2: ', 'T1: '],
    ['A: ', 'B: ', 'A: '],
    ['[session 1] ', '[session 2] ', '[session 1] '],
    ['alice> ', 'bob> ', 'alice> '],
    ['-- session 1\ndb=# ', '-- session 2\ndb=# ', '-- session 1\ndb=*# '],
  ])('follow the prompts %j and %j', (...prompts) => {
    const text = SQL.map((sql, at) => `${prompts[at]}${sql}\n`).join('')
    expect(read(text)).toMatchObject({ steps: STEPS, doubts: [] })
  })

  test.each([
    '-- T1\nCREATE TABLE t1 (a int);\nBEGIN;\n-- T2\nCREATE TABLE t2 (a int);\nCOMMIT;',
    'BEGIN;\n-- client 1\nSELECT 1;\n-- client 2\nSELECT 2;\nCOMMIT;',
    'BEGIN;\nSELECT 1;\n-- New session tokens\nSELECT 2;\n-- each login gets a new session\nCOMMIT;',
    '-- @session a\nSELECT 1;\n-- session 2\nSELECT 2;',
    'memory D USE lake;\nlake D SELECT 1;',
    '[10:00:01] db=# BEGIN;\n[10:00:07] db=*# SELECT 1;\n[10:00:09] db=*# COMMIT;',
    'In [1]: SELECT 1;\nIn [2]: SELECT 2;',
  ])('stay one in %j', (text) => {
    const { steps, doubts } = read(text)
    expect([steps.filter((step) => !step.startsWith('a: ')), doubts]).toEqual([[], []])
  })

  test.each([
    [
      `${fence('BEGIN;')}While session 1 waits, let session 2 write.\n${fence('DELETE FROM p;')}`,
      6,
    ],
    [`Writer:\n${fence('BEGIN;')}Reader:\n${fence('SELECT 1;')}Writer:\n${fence('COMMIT;')}`, 11],
    [`${fence('BEGIN;')}Meanwhile:\n${fence('DELETE FROM p;')}`, 6],
    [fence('BEGIN;\nBEGIN;'), 3],
    ['db=# BEGIN;\ndb=*# SELECT 1;\ndb=# DELETE FROM p;', 3],
    ['BEGIN;\n-- session 2\nDELETE FROM p;\nCOMMIT;', 4],
  ])('are unclear in %j', (text, line) => {
    expect(read(text).doubts).toEqual([`session at ${line}`])
  })

  test.each([
    '\\connect',
    '\\c -',
    '\\c shop',
    '\\c - other db.example 6432',
    '\\c "host=db.example"',
  ])('reconnect at %s', (command) => {
    expect(read(`CREATE TABLE p (a int);\n${command}\nTABLE p;`).steps).toEqual([
      'a: CREATE TABLE p (a int)',
      'a: close',
      'a: open',
      'a: TABLE p',
    ])
  })

  test('reconnect when a shell ends, and stay the same if \\c changes the prompt', () => {
    const text = 'postgres=# \\c shop\nshop=# SELECT 1;\nshop=# \\q\n$ psql shop\nshop=# SELECT 2;'
    expect(read(text).steps).toEqual(['a: SELECT 1', 'a: close', 'a: open', 'a: SELECT 2'])
  })
})

test.each([
  ['depot (pid: 4100) =# ', 'depot (pid: 4100) -# '],
  ['127.0.0.1 app@birds=> ', '127.0.0.1 app@birds-> '],
  ['[local]:5432 me@db=# ', ''],
  ['\x1b[1;32mdb\x1b[0m=# ', '\x1b[1;32mdb\x1b[0m-# '],
  ['\x01\x1b[33m\x02me@localhost:db> \x01\x1b[0m\x02', ''],
  ['🦆 ', ''],
  ['> ', '> '],
  ['09:00 app ran: ', ''],
  ['sql> ', '-> '],
])('%j is a prompt', (prompt, continuation) => {
  const text = `${prompt}SELECT 1,\n${continuation}2;\nTime: 1 ms\n${prompt}\x1b[32mselect\x1b[0m 3;\n`
  for (const paste of [text, fence(text)])
    expect(read(paste)).toMatchObject({ steps: ['a: SELECT 1,\n2', 'a: select 3'], doubts: [] })
})

test("color codes in a script's strings and COPY data are data", () => {
  expect(read("SELECT '\x1b[1m';").steps).toEqual(["a: SELECT '\x1b[1m'"])
  const { plan } = convertScript('COPY t FROM stdin;\n\x1b[1m\n\\.\n', 'input')
  expect(plan.steps).toMatchObject([{ statement: { copyData: { text: '\x1b[1m\n' } } }])
})

describe('a command line', () => {
  test.each([
    `psql -d pets -c "SELECT 'a' AS \\"b\\";"`,
    `$ psql -Atc 'SELECT '\\''a'\\'' AS "b"' | head`,
    `psql --command="SELECT 'a' AS \\"b\\""`,
    `psql -c $'SELECT \\'a\\' AS "b"'`,
    `PGPASSWORD=hunter2 /usr/bin/psql "postgres://db.example/x" \\\n  -c "SELECT 'a' AS \\"b\\""`,
    `me@box:~$ docker exec -it pg psql -U me -c"SELECT 'a' AS \\"b\\""`,
    `./duckdb -c "\nSELECT 'a' AS \\"b\\";\n"`,
    `duckdb pets.db "SELECT 'a' AS \\"b\\""`,
    `echo "SELECT 'a' AS \\"b\\"" | psql -h db.example`,
    `Run \`psql -c "SELECT 'a' AS \\"b\\""\` to see it.`,
  ])('%s runs on a connection of its own', (line) => {
    for (const text of [line, fence(line, 'bash'), fence(line)])
      expect(read(text)).toMatchObject({
        steps: [`shell: SELECT 'a' AS "b"`, 'shell: close'],
        doubts: [],
      })
  })

  test('sends each -c as one query, and leaves the open session alone', () => {
    expect(read('BEGIN;\n\\! psql -c "SELECT 1; SELECT 2" -c "SELECT 3"\nCOMMIT;').steps).toEqual([
      'a: BEGIN',
      'shell: SELECT 1; SELECT 2',
      'shell: SELECT 3',
      'shell: close',
      'a: COMMIT',
    ])
  })

  test.each([
    '# Two queries in one psql -c argument hang',
    'It only happens with psql -c and pipes.',
    'So does duckdb -c sometimes.',
  ])('is only mentioned in %j', (line) => {
    expect(read(`${line}\n\n${fence('SELECT 1;')}`).steps).toEqual(['a: SELECT 1'])
  })

  test.each(['checkpoint', '"SELEC 1"'])('runs %s', (word) => {
    expect(read(`psql -c ${word}`).steps[0]).toBe(`shell: ${word.replaceAll('"', '')}`)
  })

  test.each(['$TABLE', '$(cat name)', '`cat name`'])('with %s is skipped', (word) => {
    const { steps, skipped } = read(`psql -c "SELECT a FROM ${word}"`)
    expect([steps, skipped[0]?.lost?.[0]?.query]).toEqual([[], 'table'])
  })
})

describe('prose', () => {
  const SETUP = fence('SELECT count(*) FROM pets WHERE id > 1;')

  test.each([
    'Then `DELETE FROM pets` is wrong.',
    'Then run this: select distinct owner from pets;',
    'After UPDATE pets SET id = 2; the count is wrong.',
    '| BEGIN; | DELETE FROM pets; |',
    fence('con.execute("SELECT owner FROM pets WHERE id = ?", [1])', 'python').slice(0, -1),
    fence('cur.execute("""\n  INSERT INTO pets\n  VALUES (1)\n""")', 'python').slice(0, -1),
    fence(`bash -c 'psql -c "TRUNCATE TABLE pets;" && mysql -e "DELETE FROM pets"'`, 'java').slice(
      0,
      -1,
    ),
    'STATEMENT:  select owner from pets;',
    'The server rejects "SELECT FROM owners".',
    'It hangs in `SHOW search_path;` afterwards.',
    'Typing from owners; gives an ERROR.',
    '10:00 ERROR while running select owner from pets; closing',
    '#1 run (text=0x1 "SELECT owner\\n  FROM pets;") at main.c:2',
  ])('has a statement in %j', (text) => {
    expect(read(SETUP + text).doubts[0]).toMatch(/^prose at [45]$/)
  })

  test.each([
    'Select the rows from the table, or update pets and set an owner.',
    'Both `SELECT DISTINCT` and `ALTER TABLE ADD COLUMN` fail, as does `SELECT ... FROM pets`.',
    'The query `select count(*) from pets` is wrong.',
    '# Bug: SELECT MAX(id) gives the wrong result',
    'Version: `SELECT version();` says 17.',
    'The logs show nothing; it just hangs.',
    '10:00 FATAL no answer from replica; closing',
    '#1 run (text=0x1 "SELECT count(*)\\n  FROM pets\\n\\tWHERE id > 1;") at main.c:2',
    'STATEMENT:  SELECT count(*)\n FROM pets WHERE id > 1;',
    'ERROR:  cannot run "SELECT 1 FROM shadow"\nLINE 1: SELECT count(*) FROM db.pets WHERE',
    fence(' definition\n------------\n SELECT id FROM pets;\n(1 row)', ''),
    fence('│ CREATE TABLE pets(id INTEGER); │', ''),
  ])('has none in %j', (text) => {
    expect(read(SETUP + text)).toMatchObject({ steps: [expect.any(String)], doubts: [] })
  })

  test("psql's echo of a statement is output, unlike a second prompt", () => {
    expect(read('db=# SELECT 1;\nSELECT 1;\ndb=# SELECT 1;').steps).toHaveLength(2)
  })

  test("a report that quotes a server's log is not a log", () => {
    const log = fence(logLine('statement: SELECT 1'), '')
    expect(chooseReader(SETUP + log, 'input').format).toBe('sql')
    for (const own of [
      fence(' select 2;'),
      fence('run("SELECT 2")', 'python'),
      'Run `SELECT 2`.\n',
    ])
      expect(chooseReader(own + log, 'input').format).toBe('sql')
    expect(chooseReader(`Look at \`SELECT 1\`:\n${log}`, 'input').format).not.toBe('sql')
    expect(chooseReader(log, 'input').format).toBe('stderr-log')
  })

  test('a page without fences is a log only if the log has all of its statements', () => {
    const log = logLine('statement: BEGIN;\n\tSELECT 1;')
    expect(chooseReader(`It hangs.\nSELECT 2;\n${log}`, 'bug.md').format).toBe('sql')
    expect(chooseReader(`It hangs.\n${log}`, 'bug.md').format).toBe('stderr-log')
  })
})

describe('inline code', () => {
  const SETUP = fence('CREATE TABLE p (a int);')

  test('runs a query of a sentence once, at its last mention', () => {
    const text = `# \`SELECT a FROM p\` hangs\n${SETUP}Now \`SELECT a FROM p\` hangs, unlike \`select 2\`.`
    expect(read(text)).toMatchObject({
      steps: ['a: CREATE TABLE p (a int)', 'a: SELECT a FROM p', 'a: select 2'],
      doubts: [],
    })
  })

  test('leaves a doubt if the query comes before a write', () => {
    const text = `${SETUP}\`SELECT a FROM p\` is wrong after this:\n${fence('INSERT INTO p VALUES (1);')}`
    expect(read(text).doubts).toEqual(['prose at 4'])
  })

  test('runs numbered steps, in their sessions', () => {
    const steps = [
      '1. `BEGIN`',
      '2. Run `DELETE FROM p`',
      '3. In session 2: `TABLE p;`',
      `4. Run \`COMMIT\`:\n${fence('-- session 1\nCOMMIT;')}`,
    ]
    expect(read(SETUP + steps.join('\n'))).toMatchObject({
      steps: [
        'a: CREATE TABLE p (a int)',
        'a: BEGIN',
        'a: DELETE FROM p',
        'b: TABLE p',
        'a: COMMIT',
      ],
      doubts: [],
    })
  })

  test.each(['`BEGIN`, but do not commit', '`BEGIN` and `CHECKPOINT`'])(
    'leaves a doubt at the step %j',
    (step) => {
      expect(read(`${SETUP}1. ${step}\n2. \`DELETE FROM p\``).doubts[0]).toBe('prose at 4')
    },
  )
})

describe('a code block without semicolons', () => {
  const LINES = ['CREATE TABLE p (a int)', 'INSERT INTO p\nSELECT 1', 'SELECT a FROM p', 'SELECT 2']

  test('is split where each part is a statement', () => {
    const text = fence(LINES.join('\n'))
    expect(read(text).steps).toEqual(LINES.map((sql) => `a: ${sql}`))
    expect(convertScript(text, 'input').lines).toEqual([2, 3, 5, 6])
  })

  test.each([
    fence('FROM p\nSELECT a'),
    fence('INSERT INTO p BY NAME\nSELECT 1 AS a'),
    fence('SELECT 1\nUNION\nSELECT 2'),
    'db=# SELECT a FROM p\ndb-# SELECT 2;',
    'SELECT a FROM p\nSELECT 2;',
  ])('stays whole in %j', (text) => {
    expect(read(text).steps).toHaveLength(1)
  })

  test.each(['ERROR:  out of memory', ' a\n---\n 1\n(1 row)'])(
    'ends at the output %j',
    (output) => {
      expect(read(fence(`SELECT a FROM p\n${output}`)).steps).toEqual(['a: SELECT a FROM p'])
    },
  )
})

describe('a table that a later code block defines again', () => {
  const [FIRST, SECOND] = [fence('CREATE TABLE p (a int);'), fence('CREATE TABLE p (b int);')]

  test('gets a new name', () => {
    const text = FIRST + SECOND + fence('SELECT p.b FROM "p";')
    expect(read(text).steps.slice(1)).toEqual([
      'a: CREATE TABLE p_2 (b int)',
      'a: SELECT p_2.b FROM "p_2"',
    ])
    expect(convertScript(text, 'input').remarks).toEqual([
      'code block 2 defines p again, so it uses p_2',
    ])
  })

  test.each([
    fence('DROP TABLE p;'),
    fence('USE other;'),
    fence("SELECT * FROM query('TABLE p');"),
    'Session 2:\n',
    'It says that the table already exists.\n',
  ])('keeps its name after %j', (between) => {
    expect(read(FIRST + between + SECOND).steps.at(-1)).toContain('CREATE TABLE p (b int)')
  })
})

describe('a report without a query', () => {
  const SETUP = fence('CREATE TABLE p (a int);\nINSERT INTO p VALUES (1);')

  test.each(['![the result](shot.png)', 'The pooler has:\n```ini\npool_size ='])(
    'may have lost it in %j',
    (rest) => {
      expect(read(SETUP + rest).doubts).toEqual(['result at 3'])
    },
  )

  test.each(['', 'The INSERT hangs: ![stack](shot.png)', '```\npanic: nil map'])(
    'is about its last write before %j',
    (rest) => {
      expect(read(SETUP + rest).doubts).toEqual([])
    },
  )
})

describe("PostgreSQL's planner", () => {
  const listTexts = (text: string) =>
    convertScript(text, 'input').plan.steps.flatMap((step) =>
      step.kind === 'statement' ? [[step.statement.sql, step.statement.postgres]] : [],
    )

  test('gets the settings and EXPLAIN options of a report', () => {
    const sql = 'SET LOCAL jit TO off;\nexplain (analyze, buffers) SELECT 2;\nSELECT 2;'
    expect(listTexts(fence(sql))).toEqual([
      ['SET VARIABLE goldeneye_setting = NULL', 'SET LOCAL jit TO off'],
      ['EXPLAIN ANALYZE SELECT 2', 'explain (analyze, buffers) SELECT 2'],
      ['SELECT 2', undefined],
    ])
  })

  test.each([
    'SET jit = off;\nSELECT 2;',
    fence('SELECT 2;\nSET jit = off;'),
    fence('SET jit = off;\nERROR:  not supported\nSELECT 2;'),
    `The server rejects JIT settings.\n${fence('SET jit = off;\nSELECT 2;')}`,
    fence('SET bytea_output = escape;\nSELECT 2;'),
  ])('gets no setting in %j', (text) => {
    expect(listTexts(text)).toEqual([['SELECT 2', undefined]])
  })
})

describe('the text beside a statement', () => {
  test("may be an error in the server's log, with an open quote", () => {
    const error = "2024-11-19 00:15:50.950 UTC [35] ERROR:  it returned 'Binder Error: no column"
    expect(read(`${fence('SELECT 2;')}\n\`\`\`sql\n${error}\n\`\`\`\n`).steps).toEqual([
      'a: SELECT 2',
    ])
  })

  test('may be a single short prompt in a code block', () => {
    const text = fence('> select 2 AS a;\n a │ b\n───┼──\n 2 │ 3')
    expect(read(text)).toMatchObject({ steps: ['a: select 2 AS a'], doubts: [] })
  })

  test('may be a remark in parentheses, whose statements leave a doubt', () => {
    const text = `${fence('SELECT 2;')}SELECT 3;\n(Same result after DELETE FROM p; too.)`
    expect(read(text)).toMatchObject({
      steps: ['a: SELECT 2', 'a: SELECT 3'],
      doubts: ['prose at 5'],
    })
  })
})
