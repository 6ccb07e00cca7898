import { openLocalEngine } from '../../src/lab/local-engine.js'
import { startPgServer } from '../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../src/mutants/mutants.js'

/*
 * Serves a DuckDB file in a process that a test can kill: `file-server.ts PATH PORT`. Each start commits one order,
 * and then holds a transaction that blocks every checkpoint.
 */
const [path = '', port] = process.argv.slice(2)
const engine = await openLocalEngine({ path, config: { autoinstall_known_extensions: 'false' } })
const client = await engine.open()
const INSERT = 'INSERT INTO orders VALUES (1)'
for (const sql of ['CREATE TABLE IF NOT EXISTS orders (id INTEGER)', INSERT, 'BEGIN', INSERT])
  await client.execute(sql, [])
await startPgServer({ host: '127.0.0.1', port: Number(port), engine, mutations: NO_MUTATIONS })
process.on('disconnect', () => process.exit())
process.send?.('ready')
