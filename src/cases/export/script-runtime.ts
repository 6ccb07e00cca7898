/** The JavaScript code that every exported script shares. It needs only `pg` and `@duckdb/node-api`. */
export const SCRIPT_RUNTIME = String.raw`
const TIMEOUT_MS = 30_000
const ROWS_SHOWN_MAX = 20
const SCHEMA = 'goldeneye_script_' + process.pid

async function main() {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-script-'))
  const sides = [new DuckDBSide(join(folder, 'duckdb')), new PgSide(join(folder, 'endpoint'))]
  console.log(TITLE)
  try {
    const problem = await begin(sides).catch((error) => error)
    if (problem) {
      console.error('cannot start: ' + problem.message)
      console.error('usage: node <this file> [postgres://user@host:5432/db]')
      console.error('       or set PGHOST, PGPORT, PGUSER, PGDATABASE')
      return 2
    }
    const count = (await runSteps(sides)) + (await compareTables(sides))
    const places = count + (count === 1 ? ' place.' : ' places.')
    console.log(count === 0 ? '\nBoth return the same results.' : '\nThey differ in ' + places)
    if (LIMITS.length === 0) return count === 0 ? 0 : 1
    console.log('This script may not reproduce the case, so run it with goldeneye replay:')
    for (const limit of LIMITS) console.log('  ' + limit)
    return count === 0 ? 3 : 1
  } finally {
    for (const side of sides) await side.end()
    rmSync(folder, { recursive: true, force: true })
  }
}

async function begin(sides) {
  for (const [, name] of JSON.stringify(STEPS).matchAll(/\$\{secret:([a-z][a-z0-9_]*)\}/g))
    if (env[secretVariable(name)] === undefined) throw new Error('set ' + secretVariable(name))
  for (const side of sides) {
    side.admin = await side.connect()
    await side.send(side.admin, 'CREATE SCHEMA ' + quoted(SCHEMA))
    for (const session of SESSIONS) await side.open(session)
  }
}

async function runSteps(sides) {
  let count = 0
  for (const [index, step] of STEPS.entries()) {
    const head = 'step ' + (index + 1) + ' of ' + STEPS.length + ', session ' + step.session + ': '
    console.log('\n' + head + (step.sql ?? step.does) + (step.note ? '   (' + step.note + ')' : ''))
    if (step.skip) console.log('  skipped: ' + step.skip)
    else if (step.does) for (const side of sides) await side[step.does](step.session)
    else if (print(await answersOf(sides, step))) count += 1
  }
  return count
}

/** Compares what the steps have left in the schema, and gives the number of tables that differ. */
async function compareTables(sides) {
  const tables = "FROM duckdb_tables() WHERE schema_name = '" + SCHEMA + "' ORDER BY ALL"
  const [{ rows = [] }] = await sides[0].step({ sql: 'SELECT table_name ' + tables })
  let count = 0
  for (const [name] of rows) {
    const table = quoted(SCHEMA) + '.' + quoted(name)
    const answers = await answersOf(sides, { sql: 'SELECT * FROM ' + table, how: 'simple' })
    if (answers.difference === undefined) continue
    console.log('\nat the end, table ' + table)
    print(answers)
    count += 1
  }
  return count
}

async function answersOf([duckdb, endpoint], step) {
  const [left, right] = [await duckdb.step(step), await endpoint.step(step)]
  return { left, right, difference: compareSteps(left, right, step) }
}

const secretVariable = (name) => 'GOLDENEYE_SECRET_' + name.toUpperCase()
const quoted = (name) => '"' + name.replaceAll('"', '""') + '"'

/** What placeholders have named on the endpoint, to be dropped in the end. */
const made = { schema: new Set([SCHEMA]), db: new Set() }

/** One of the two sides, with a connection for each session and one of its own. */
class Side {
  sessions = new Map()

  constructor(folder) {
    this.folder = folder
  }

  async open(session) {
    const connection = await this.connect()
    await this.send(connection, "SET TimeZone = 'UTC'").catch(() => undefined)
    await this.send(connection, "SET search_path = '" + SCHEMA + "'")
    this.sessions.set(session, connection)
  }

  /** The answers to a step, one for each statement, up to the first error. */
  async step(step) {
    const connection = step.session === undefined ? this.admin : this.sessions.get(step.session)
    const answers = []
    const run = async () => {
      try {
        for await (const answer of this.answers(connection, step)) answers.push(answer)
      } catch ({ message, code }) {
        answers.push({ kind: 'error', message: this.unbind(message), code })
      }
      return answers
    }
    return Promise.race([run(), sleep(TIMEOUT_MS, [{ kind: 'unknown' }], { ref: false })])
  }

  /** Puts the schema, folders and secrets of this run in the place of placeholders. */
  bind(text) {
    const placeholder = /\$\{(literal:)*(?:schema|(schema|db|dir|secret):([a-z][a-z0-9_]*))\}/g
    return text.replace(placeholder, (whole, literal, kind, name) => {
      if (literal) return whole.replace(literal, '')
      if (kind === undefined) return SCHEMA
      if (kind === 'secret') return env[secretVariable(name)]
      const path = join(this.folder, name)
      if (kind === 'dir') mkdirSync(path, { recursive: true })
      else made[kind].add(SCHEMA + '_' + name)
      return kind === 'dir' ? path : SCHEMA + '_' + name
    })
  }

  /** The folder has another name on the other side. */
  unbind(text) {
    return text === null ? null : text.replaceAll(this.folder, '<folder>')
  }

  rows(columns, rows) {
    return { kind: 'rows', columns, rows: rows.map((row) => row.map((cell) => this.unbind(cell))) }
  }
}

class DuckDBSide extends Side {
  async connect() {
    this.instance ??= await DuckDBInstance.create(':memory:')
    return this.instance.connect()
  }

  send(connection, sql) {
    return connection.run(sql)
  }

  async *answers(connection, step) {
    const sql = this.bind(step.sql)
    const statements = step.parts && (await connection.extractStatements(sql))
    for (const at of (step.parts ?? [sql]).keys()) {
      const values = await this.typed(paramsOf(step, at))
      const prepared = await statements?.prepare(at)
      if (values.length > 0) prepared?.bind(...values)
      yield this.read(await (prepared ? prepared.run() : connection.run(sql, ...values)))
    }
  }

  /** The values and types of parameters. DuckDB itself makes values of their texts. */
  async typed(params) {
    if (params.length === 0) return []
    const casts = params.map(({ type }, at) => 'CAST($' + (at + 1) + '::VARCHAR AS ' + type + ')')
    const texts = params.map(({ text }) => text && this.bind(text))
    const result = await this.admin.run('SELECT ' + casts.join(', '), texts)
    return [(await result.getRows())[0], result.columnTypes()]
  }

  async read(result) {
    const { returnType, rowsChanged, columnCount } = result
    if (returnType === ResultReturnType.CHANGED_ROWS) return { kind: 'done', affected: rowsChanged }
    if (returnType === ResultReturnType.NOTHING || columnCount === 0) return { kind: 'done' }
    const types = result.columnTypes().map(String)
    const columns = result.columnNames().map((name, at) => ({ name, type: types[at] }))
    const textOf = (value) => (Object.is(value, -0) ? '-0' : value === null ? null : String(value))
    return this.rows(columns, (await result.getRows()).map((row) => row.map(textOf)))
  }

  close(session) {
    this.sessions.get(session)?.closeSync()
  }

  end() {
    this.instance?.closeSync()
  }
}

class PgSide extends Side {
  async connect() {
    const url = process.argv[2]
    const client = new pg.Client(url === undefined ? {} : { connectionString: url })
    client.on('error', () => undefined) // A lost connection is reported by the statement that meets it.
    await client.connect()
    // Only PostgreSQL itself has this function; it is sent the words that steps have for it.
    this.isPostgres ??= await client.query('SELECT pg_current_xact_id_if_assigned()').then(
      () => true,
      () => false,
    )
    return client
  }

  send(client, sql) {
    return client.query(sql)
  }

  async *answers(client, step) {
    const isSimple = step.how === 'simple'
    const wording = this.isPostgres ? step.postgres : undefined
    const texts = wording === undefined && !isSimple && step.parts ? step.parts : [wording ?? step.sql]
    for (const [at, text] of texts.entries()) {
      const result = await client.query({
        text: this.bind(text),
        values: paramsOf(step, at).map((param) => param.text && this.bind(param.text)),
        ...(isSimple ? {} : { queryMode: 'extended' }),
        // One prepared statement for each text in a session.
        ...(step.how === 'named' ? { name: createHash('md5').update(text).digest('hex') } : {}),
        rowMode: 'array',
        types: { getTypeParser: () => String },
      })
      yield* [result].flat().map((one) => this.read(one))
    }
  }

  read({ fields, rows, rowCount }) {
    if (fields.length === 0) return { kind: 'done', affected: rowCount ?? undefined }
    return this.rows(fields.map(({ name, dataTypeID }) => ({ name, oid: dataTypeID })), rows)
  }

  close(session) {
    return this.sessions.get(session)?.end()
  }

  async end() {
    for (const client of this.sessions.values()) await client.end().catch(() => undefined)
    const drops = [
      ...[...made.db].map((name) => 'DETACH DATABASE IF EXISTS ' + quoted(name)),
      ...[...made.schema].map((name) => 'DROP SCHEMA IF EXISTS ' + quoted(name) + ' CASCADE'),
    ]
    for (const sql of drops) await this.admin?.query(sql).catch(() => undefined)
    await this.admin?.end().catch(() => undefined)
  }
}

function paramsOf({ parts, params = [] }, at) {
  if (parts === undefined) return params
  const named = [...parts[at].matchAll(/\$(\d+)/g)].map((found) => Number(found[1]))
  return params.slice(0, Math.max(0, ...named))
}
`
