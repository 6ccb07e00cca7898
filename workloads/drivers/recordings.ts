import { type Driver, parseCase, type Statement, statementsOf } from '../../src/building-blocks.js'
import { ASYNCPG } from './recorded/asyncpg.js'
import { DJANGO } from './recorded/django.js'
import { DUCKDB } from './recorded/duckdb.js'
import { HIKARICP } from './recorded/hikaricp.js'
import { NODE_POSTGRES } from './recorded/node-postgres.js'
import { PGJDBC } from './recorded/pgjdbc.js'
import { PGX } from './recorded/pgx.js'
import { POSTGRES_JS } from './recorded/postgres-js.js'
import { PSYCOPG } from './recorded/psycopg.js'
import { SQLALCHEMY } from './recorded/sqlalchemy.js'
import { TOKIO_POSTGRES } from './recorded/tokio-postgres.js'

const TEXTS = {
  psycopg: PSYCOPG,
  asyncpg: ASYNCPG,
  SQLAlchemy: SQLALCHEMY,
  Django: DJANGO,
  pgjdbc: PGJDBC,
  HikariCP: HIKARICP,
  pgx: PGX,
  'node-postgres': NODE_POSTGRES,
  'postgres.js': POSTGRES_JS,
  'tokio-postgres': TOKIO_POSTGRES,
  DuckDB: DUCKDB,
}

/** A driver's messages, as recorded between its client in scripts/drivers/ and PostgreSQL. */
export interface Recording {
  readonly driver: Driver
  /** The statements that the driver sends on every new connection. */
  readonly greeting: readonly Statement[]
  readonly actions: ReadonlyMap<string, readonly Statement[]>
}

export const DRIVERS: readonly string[] = Object.keys(TEXTS)

const read = new Map<string, Recording>()

export function loadRecording(name: string): Recording {
  return read.getOrInsertComputed(name, () =>
    readRecording(TEXTS[name as keyof typeof TEXTS], name),
  )
}

function readRecording(text: string, name: string): Recording {
  const { plan } = parseCase(text, name)
  const [first, ...others] = plan.sessions.map((session) => {
    const steps = plan.steps.filter((step) => step.session === session.name)
    return { ...session, statements: statementsOf({ ...plan, steps }) }
  })
  return {
    driver: first?.driver ?? { name, startup: {} },
    greeting: first?.statements ?? [],
    actions: new Map(others.map(({ name: action, statements }) => [action, statements])),
  }
}
