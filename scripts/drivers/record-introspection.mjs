// Records the catalog queries that clients send to PostgreSQL, for the workload `introspection`:
//   npm run build && node scripts/drivers/record-introspection.mjs FOLDER postgres://user@127.0.0.1:5432/db [client ...]
//   npm run format
// It needs psql, Java and pgjdbc (PGJDBC_JAR, by default Debian's), and installs SQLAlchemy in FOLDER.
// The script creates and drops a schema `pond` in the database.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import pg from 'pg'
import { recordTraffic, runShell } from './recorder.mjs'

const STORED = fileURLToPath(new URL('../../workloads/introspection/recorded', import.meta.url))
const JAR = process.env.PGJDBC_JAR ?? '/usr/share/java/postgresql.jar'

/** Each connection of a client makes one call. `calls` names the call's queries, in order. */
const CLIENTS = {
  psql: {
    license: 'PostgreSQL License, copyright the PostgreSQL Global Development Group',
    version: "psql --version | cut -d ' ' -f 3",
    run: "psql -X $URL -c '\\dt pond.*' && psql -X $URL -c '\\d pond.duck'",
    calls: {
      '\\dt': 'tables',
      '\\d':
        'oid flags columns indexes foreign-keys referenced-by policies statistics publications triggers parents children',
    },
  },
  pgjdbc: {
    license: 'BSD 2-Clause License, copyright the PostgreSQL Global Development Group',
    version: `unzip -p ${JAR} META-INF/MANIFEST.MF | sed -n 's/^Implementation-Version: //p'`,
    run: `java -cp ${JAR} $HERE/metadata.java $JDBC`,
    calls: {
      getTables: 'relations',
      getColumns: 'columns',
      getPrimaryKeys: 'primary-key',
      getImportedKeys: 'foreign-keys',
      getIndexInfo: 'indexes',
    },
  },
  SQLAlchemy: {
    license: 'MIT License, copyright the SQLAlchemy authors and contributors',
    install: "python3 -m venv python && python/bin/pip install -q sqlalchemy 'psycopg[binary]'",
    version: "python/bin/python -c 'import sqlalchemy; print(sqlalchemy.__version__)'",
    run: 'python/bin/python $HERE/reflection_client.py $URL',
    calls: {
      get_table_names: 'tables',
      get_view_names: 'views',
      get_columns: 'columns',
      get_pk_constraint: 'oid primary-key',
      get_foreign_keys: 'foreign-keys',
      get_indexes: 'oid indexes',
    },
  },
}

const TABLES = `
  CREATE TABLE pond.nest (id INTEGER PRIMARY KEY);
  CREATE TABLE pond.duck (id INTEGER PRIMARY KEY, nest INTEGER REFERENCES pond.nest, name TEXT DEFAULT 'x');
  CREATE INDEX by_name ON pond.duck (name);
  CREATE VIEW pond.names AS SELECT name FROM pond.duck`

const [folder = '', url = '', ...names] = process.argv.slice(2)
if (!url)
  throw new Error(
    'usage: node scripts/drivers/record-introspection.mjs FOLDER postgres://... [client ...]',
  )

async function record(name, oid) {
  const { license, install = 'true', version, run, calls } = CLIENTS[name]
  runShell(folder, install)
  const trace = join(resolve(folder), `${name}-introspection.jsonl`)
  const lines = await recordTraffic(url, trace, (proxy) => runShell(folder, run, proxy))
  const sessions = lines.filter(({ startup }) => startup)
  const { user: _user, database: _database, ...startup } = sessions[0].startup
  const driver = { name: `${name} ${runShell(folder, version)}`, startup }
  const recorded = Object.entries(calls).map(([call, queries], at) => {
    const sent = lines.filter(
      ({ kind, session }) => kind === 'sql' && session === sessions[at].session,
    )
    return { name: call, queries: nameQueries(queries.split(' '), listTemplates(sent, oid)) }
  })
  writeFileSync(
    join(STORED, `${name.toLowerCase()}.ts`),
    `import type { Recording } from '../recording.js'

/**
 * The queries that ${driver.name} sent to PostgreSQL.
 * ${name}: ${license}.
 * Written by scripts/drivers/record-introspection.mjs.
 */
export const ${name.toUpperCase()}: Recording = ${JSON.stringify({ driver, calls: recorded }, null, 2)}
`,
  )
  console.log(`${driver.name}: ${recorded.flatMap(({ queries }) => queries).length} queries`)
}

function nameQueries(queryNames, templates) {
  if (queryNames.length !== templates.length)
    throw new Error(`expected the queries ${queryNames}, got ${templates.length}; update CLIENTS`)
  return templates.map((template, at) => ({ name: queryNames[at], ...template }))
}

/** Keeps only the queries about the schema or the table, because the others may list a user's objects. */
function listTemplates(sent, oid) {
  const placeholders = { pond: '${schema}', duck: '${table}', [oid]: '${oid}' }
  const toTemplate = (text) =>
    text.replaceAll(new RegExp(`\\b(?:pond|duck|${oid})\\b`, 'g'), (word) => placeholders[word])
  return sent
    .map(({ sql, delivery = 'simple', params = [], parameters, bound, declared }) => ({
      sql: toTemplate(sql).replace(/[\s;]+$/, ''),
      delivery,
      params: params.map(({ type = 'VARCHAR', text }) => ({ type, text: toTemplate(text) })),
      ...(declared && { wire: { parameters, bound, declared } }),
    }))
    .filter((template) => /\$\{(?:schema|oid)\}/.test(JSON.stringify(template)))
}

mkdirSync(folder, { recursive: true })
mkdirSync(STORED, { recursive: true })
const client = new pg.Client(url)
await client.connect()
await client.query('CREATE SCHEMA pond')
try {
  await client.query(TABLES)
  const { rows } = await client.query("SELECT 'pond.duck'::regclass::oid")
  for (const name of names.length > 0 ? names : Object.keys(CLIENTS))
    await record(name, rows[0].oid)
} finally {
  await client.query('DROP SCHEMA pond CASCADE')
  await client.end()
}
