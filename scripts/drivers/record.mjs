// Records what drivers send to PostgreSQL, for the workload `drivers`:
//   npm run build && node scripts/drivers/record.mjs FOLDER postgres://user@127.0.0.1:5432/db [driver ...]
// The drivers are installed in FOLDER. The script creates and drops a table `duck` in the database.
// Depending on the driver, it needs Python, Node, Maven, Go or cargo. Clients repeat a query up to
// eight times, because pgjdbc and psycopg prepare it on the fifth or sixth execution.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import pg from 'pg'
import { recordTraffic, runShell } from './recorder.mjs'

const STORED = fileURLToPath(new URL('../../workloads/drivers/recorded', import.meta.url))

const python = (client, name, packages) => ({
  install: `python3 -m venv python && python/bin/pip install -q ${packages}`,
  version: `python/bin/python -c "from importlib.metadata import version as v; print(v('${name}'))"`,
  run: `python/bin/python $HERE/${client}_client.py $URL`,
})
const node = (client, name, packages) => ({
  install: `npm install --silent --prefix . ${packages} && cp $HERE/${client}.mjs .`,
  version: `sed -n 's/^  "version": "\\(.*\\)".*/\\1/p' node_modules/${name}/package.json`,
  run: `node ${client}.mjs $URL`,
})
const java = (artifact, more = '') => ({
  install: 'cp $HERE/pom.xml . && mvn -q -B dependency:copy-dependencies -DoutputDirectory=java',
  version: `ls java | sed -n 's/^${artifact}-\\(.*\\)\\.jar/\\1/p'`,
  run: `java -cp 'java/*' $HERE/jdbc.java $JDBC ${more}`,
})

const USUAL = ['connect', 'lookup', 'insert', 'transaction', 'error', 'pages', 'copy', 'cancel']

/** Shell commands that run in FOLDER. `URL` and `JDBC` point to the recorder. Each connection is one action. */
const DRIVERS = {
  psycopg: python('psycopg', 'psycopg', "'psycopg[binary]'"),
  asyncpg: { ...python('asyncpg', 'asyncpg', 'asyncpg'), actions: [...USUAL, 'pool'] },
  SQLAlchemy: {
    ...python('sqlalchemy', 'sqlalchemy', "sqlalchemy 'psycopg[binary]'"),
    actions: [...USUAL.slice(0, 5), 'pool'],
  },
  Django: {
    ...python('django', 'django', "django 'psycopg[binary]'"),
    actions: [...USUAL.slice(0, 5), 'savepoint'],
  },
  DuckDB: {
    ...python('duckdb', 'duckdb', 'duckdb==1.5.5 duckdb-extension-postgres-scanner==1.5.5'),
    actions: USUAL.slice(0, 5),
  },
  'node-postgres': node('node-postgres', 'pg', 'pg pg-cursor pg-copy-streams'),
  'postgres.js': node('postgres-js', 'postgres', 'postgres'),
  pgjdbc: java('postgresql'),
  HikariCP: { ...java('HikariCP', 'pool'), actions: ['connect', 'pool'] },
  pgx: {
    install:
      'mkdir -p go && cd go && cp $HERE/pgx.go . && { test -f go.mod || go mod init pgx; } && go get github.com/jackc/pgx/v5@latest && go mod tidy',
    version: "sed -n 's/.*pgx.v5 v\\([0-9.]*\\).*/\\1/p' go/go.mod",
    run: 'cd go && go run . $URL',
    actions: [...USUAL.slice(0, 5), 'copy', 'pool'],
  },
  'tokio-postgres': {
    install:
      'mkdir -p rust/src && cd rust && { test -f Cargo.toml || cargo init -q --name client; } && cp $HERE/tokio-postgres.rs src/main.rs && cargo add -q tokio-postgres tokio --features tokio/full',
    version: 'sed -n \'s/^tokio-postgres = "\\(.*\\)"/\\1/p\' rust/Cargo.toml',
    run: 'cd rust && cargo run -q -- $URL',
  },
}

const TABLE = `
  DROP TABLE IF EXISTS duck;
  CREATE TABLE duck (id INTEGER PRIMARY KEY, name TEXT, eggs BIGINT, weight DOUBLE PRECISION,
    price NUMERIC(18, 2), born DATE, seen TIMESTAMP, tame BOOLEAN);
  INSERT INTO duck SELECT i, 'duck ' || i, i, i, i, '2024-01-01', '2024-01-01', true FROM generate_series(1, 9) AS r(i)`

const [folder = '', url = '', ...names] = process.argv.slice(2)
if (!url)
  throw new Error('usage: node scripts/drivers/record.mjs FOLDER postgres://... [driver ...]')
mkdirSync(folder, { recursive: true })

async function withTable(act) {
  const client = new pg.Client(url)
  await client.connect()
  await client.query(TABLE)
  try {
    return await act()
  } finally {
    await client.query('DROP TABLE duck')
    await client.end()
  }
}

async function record(name) {
  const { install, version, run, actions = USUAL } = DRIVERS[name]
  runShell(folder, install)
  const trace = join(resolve(folder), `${name}.jsonl`)
  const lines = await recordTraffic(url, trace, (proxy) =>
    withTable(() => runShell(folder, run, proxy)),
  )
  const text = caseOf({ driver: `${name} ${runShell(folder, version)}`, actions, lines })
  const file = name.toLowerCase().replaceAll('.', '-')
  const constant = file.toUpperCase().replaceAll('-', '_')
  const about = '/** Written by scripts/drivers/record.mjs. */\n'
  mkdirSync(STORED, { recursive: true })
  writeFileSync(
    join(STORED, `${file}.ts`),
    `${about}export const ${constant} = ${text.includes('\\') ? 'String.raw' : ''}\`${text}\`\n`,
  )
  console.log(`${name}: ${text.split('\n').length} lines`)
}

/** Builds a case with one session per action. Only the first session keeps the driver's setup statements. */
function caseOf({ driver, actions, lines }) {
  const sessions = lines.filter(({ startup }) => startup)
  const { user: _, database: _database, ...startup } = sessions[0].startup
  const all = sessions.map(({ session }) => {
    const own = lines.filter((line) => line.session === session)
    return own
      .filter(({ kind, sql }) => kind === 'sql' && !NOT_NEEDED.test(sql))
      .map((one) => ({ ...one, later: own.filter(({ of }) => of === one.n) }))
  })
  const firstOwn = all[0].findIndex(({ sql }) => sql.endsWith('SELECT 1 AS one'))
  const greeting = all[0]
    .slice(0, firstOwn)
    .filter(({ sql }, at) => at < firstOwn - 1 || !/^BEGIN/.test(sql))
  const texts = [greeting, ...all.slice(1).map((own) => own.slice(greeting.length))]
  const parts = texts.map((own, at) => [`-- @session ${actions[at]}`, ...own.map(statementOf)])
  parts[0].splice(1, 0, `-- @driver ${driver} ${JSON.stringify(startup)}`)
  return `-- goldeneye case 1\n${parts.flat().join('\n')}\n`
}

/** DuckDB's extension continues if the first fails. Django sends the second only to some servers (see driver-habits.ts). */
const NOT_NEEDED = /\bto_regclass\b|\bset_config\('TimeZone'/
const CLASSES = { 23505: 'constraint', 57014: 'interrupt' }
/** Statements that DuckDB does not support, or that mean something different there. */
const FOREIGN =
  /^(?:set|show|reset|deallocate|discard|savepoint|release|declare|fetch|close)\b|\bpg_|\bcurrent_schema\b|\bisolation level\b|^$/i

function statementOf({ later, ...one }) {
  const { delivery, params = [], parameters, results, formats, declared, fetch_rows: fetch } = one
  const messages = one.messages?.replace(/^[SHC]+/, '')
  const { sqlstate } = later.find(({ kind }) => kind === 'error') ?? {}
  const [{ text, hex } = {}] = later.flatMap(({ copy }) => copy ?? [])
  // goldeneye compares the rows of a COPY with those of the query in it.
  const [, copied] = /^COPY \((.*)\) TO STDOUT(?: \(FORMAT "binary"\);)?$/i.exec(one.sql) ?? []
  // Django names savepoints after its thread.
  const sql = (copied ?? one.sql).replace(/[\s;]+$/, '').replace(/"s\d+_x/, '"s1_x')
  const isForeign = FOREIGN.test(sql)
  const own = isForeign ? instead(sql, params.length) : `${sql};`
  const words = [
    delivery ?? (copied ? 'copy' : 'simple'),
    (results || (copied && /binary"\);$/.test(one.sql))) && 'results=binary',
    parameters && 'params=binary',
    later.some(({ abandoned }) => abandoned) && 'abandon',
    messages && !/^P?BDE$/.test(messages) && `messages=${messages}`,
    formats && `formats=${formats}`,
    one.bound && `bound=${one.bound}`,
    declared && `declared=${declared}`,
    fetch && `fetch=${fetch}`,
    sqlstate === '57014' && 'cancel=50',
  ].filter(Boolean)
  return [
    ...(words.join() === 'simple' ? [] : [`-- @delivery ${words.join(' ')}`]),
    ...(params.length > 0 ? [`-- @params ${params.map(parameterOf).join(', ')}`] : []),
    ...(isForeign ? [`-- @postgres ${/^.+$/.test(sql) ? sql : JSON.stringify(sql)}`] : []),
    ...(hex ? [`-- @data hex ${hex}`] : []),
    ...(/\bfrom stdin\b/i.test(sql) && !hex && !text ? ['-- @data none'] : []),
    ...(sqlstate ? [`-- @expect ${CLASSES[sqlstate]}`] : []),
    ...(isForeign ? ['-- @compare rows=none because only PostgreSQL knows it'] : []),
    own,
    ...(text ? [`${text}\\.`] : []),
  ].join('\n')
}

/** Builds a DuckDB substitute with the same shape: as many statements, each with or without rows. */
function instead(sql, paramCount) {
  const one = /^(?:show|select|fetch)\b/i
  const values = Array.from({ length: paramCount }, (_, at) => `$${at + 1}`).join(', ') || '1'
  const all = sql
    .split(';')
    .filter((each) => each.trim())
    .map((each) => {
      if (/^begin\b/i.test(each.trim())) return 'BEGIN'
      return one.test(each.trim()) ? `SELECT ${values}` : 'SET VARIABLE known = true'
    })
  return all.length < 2
    ? `${all[0] ?? 'SET VARIABLE known = true'};`
    : `-- @batch\n${all.join(';\n')}\n-- @end`
}

/** The types of the columns in which the clients store these values. */
const TYPES = [
  [/^\d{1,3}$/, 'INTEGER'],
  [/^\d{10}$/, 'BIGINT'],
  [/^1\.25$/, 'DOUBLE'],
  [/^19\.99$/, 'DECIMAL(4,2)'],
  [/^\d+-\d+-\d+$/, 'DATE'],
  [/^\d+-\d+-\d+[T ]/, 'TIMESTAMP'],
  [/^t(rue)?$/i, 'BOOLEAN'],
  [/./, 'VARCHAR'],
]

function parameterOf({ text, type = TYPES.find(([form]) => form.test(text))?.[1] }) {
  return `${type} ${text === null ? 'NULL' : `'${text}'`}`
}

for (const name of names.length > 0 ? names : Object.keys(DRIVERS)) await record(name)
