import {
  type Client,
  defineProgram,
  readArguments,
  SENT_BY_POOL,
  statement,
  UsageError,
} from '../../../src/building-blocks.js'

interface PooledStatement {
  readonly sql: string
  /** The statement that the pool sends first. */
  readonly after?: string
}

export const POOLED_STATEMENTS: Readonly<Record<string, PooledStatement>> = {
  'ATTACH IF NOT EXISTS': { sql: "ATTACH IF NOT EXISTS ':memory:' AS ${db:pooled}" },
  ATTACH: { sql: "ATTACH ':memory:' AS ${db:pooled}" },
  'DETACH IF EXISTS': {
    sql: 'DETACH DATABASE IF EXISTS ${db:pooled}',
    after: 'ATTACH IF NOT EXISTS',
  },
}

const NAME = 'pool-connection'

export const poolConnection = defineProgram({
  name: NAME,
  summary:
    'Sends the same ATTACH or DETACH as the other connections of a pool, at the same moment.',
  // The oracle catalog-convergence judges which of the statements fail.
  expects: ['rejection'],
  read: (args) => {
    const { form } = readArguments(NAME, args, { form: 'ATTACH' })
    if (Object.hasOwn(POOLED_STATEMENTS, form)) return POOLED_STATEMENTS[form] as PooledStatement
    throw new UsageError(
      `the program ${NAME} has no form "${form}"`,
      `use one of: ${Object.keys(POOLED_STATEMENTS).join(', ')}`,
    )
  },
  start: sendPooledStatement,
})

function* sendPooledStatement({ sql }: PooledStatement): Client {
  yield { kind: 'note', note: { kind: 'asks', about: SENT_BY_POOL } }
  yield { kind: 'send', statement: statement(sql) }
}
