import {
  ANY_ORDER,
  buildCaseList,
  type CaseList,
  type CombinationScript,
  cross,
  type Entry,
  type ErrorClass,
  type Family,
  type Line,
  listEntries,
  type Named,
  reconnect,
  sendIn,
  statement,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listLabels } from '../plan-state.js'
import { buildConcurrentBasics } from './at-once/basics.js'

const NAME = '${db:d#}'
const FILE = "'${dir:files}/d#.duckdb'"
const ATTACH = `ATTACH ':memory:' AS ${NAME}`
const FILL = `CREATE TABLE ${NAME}.main.t AS SELECT 1 AS i`
const DETACH = `DETACH ${NAME}`
const IS_DEFAULT = `SELECT current_database() = '${NAME}' AS is_default`

/** What the name refers to before the statement. */
interface NameState extends Entry {
  readonly setup: readonly string[]
  readonly isAttached?: true
  readonly isReadOnly?: true
}

const ON_FILE = { needs: ['attach-file'], isAttached: true } as const

const STATES = listEntries<NameState>({
  'unused name': { isCommon: true, setup: [] },
  'attached name': { isCommon: true, isAttached: true, setup: [ATTACH, FILL] },
  'detached name': { setup: [ATTACH, FILL, DETACH] },
  'attached file': { ...ON_FILE, setup: [`ATTACH ${FILE} AS ${NAME}`, FILL] },
  'read-only file': {
    ...ON_FILE,
    isReadOnly: true,
    setup: [`ATTACH ${FILE} AS ${NAME}`, FILL, DETACH, `ATTACH ${FILE} AS ${NAME} (READ_ONLY)`],
  },
})

/** A form of ATTACH, USE or DETACH. */
interface Form extends Entry {
  readonly sql: readonly string[]
  /** What the name must refer to, or the statement fails. A form of several statements is then not sent. */
  readonly wants?: 'database' | 'nothing'
  readonly error?: ErrorClass
  /** What the name refers to after a success, if that changes. */
  readonly leaves?: 'database' | 'nothing'
  readonly switchesDefault?: true
  /** It may give the name of one database to another. */
  readonly replaces?: true
}

const ATTACHES = { wants: 'nothing', leaves: 'database' } as const
const DETACHES = { wants: 'database', leaves: 'nothing' } as const
const SWITCHES = { wants: 'database', error: 'catalog', switchesDefault: true } as const

const FORMS = listEntries<Form>({
  ATTACH: { ...ATTACHES, isCommon: true, sql: [ATTACH] },
  'ATTACH IF NOT EXISTS': {
    isCommon: true,
    leaves: 'database',
    sql: [`ATTACH IF NOT EXISTS ':memory:' AS ${NAME}`],
  },
  'ATTACH OR REPLACE': {
    replaces: true,
    leaves: 'database',
    sql: [`ATTACH OR REPLACE ':memory:' AS ${NAME}`],
  },
  'ATTACH with options': {
    ...ATTACHES,
    sql: [`ATTACH DATABASE ':memory:' AS ${NAME} (TYPE duckdb, BLOCK_SIZE 16384)`],
  },
  'ATTACH of a file': {
    ...ATTACHES,
    needs: ['attach-file'],
    sql: [`ATTACH '\${dir:files}/new#.duckdb' AS ${NAME}`],
  },
  'ATTACH and COMMIT': { ...ATTACHES, sql: ['BEGIN', ATTACH, 'COMMIT'] },
  'ATTACH and ROLLBACK': { wants: 'nothing', sql: ['BEGIN', ATTACH, 'ROLLBACK'] },
  USE: { ...SWITCHES, isCommon: true, sql: [`USE ${NAME}`] },
  'USE with a schema': { ...SWITCHES, sql: [`USE ${NAME}.main`] },
  'SET search_path': { ...SWITCHES, sql: [`SET search_path = '${NAME}.main'`] },
  DETACH: { ...DETACHES, isCommon: true, sql: [DETACH] },
  'DETACH IF EXISTS': { leaves: 'nothing', sql: [`DETACH DATABASE IF EXISTS ${NAME}`] },
  'DETACH and ROLLBACK': { ...DETACHES, sql: ['BEGIN', DETACH, 'ROLLBACK'] },
  'ALTER DATABASE': {
    ...DETACHES,
    replaces: true,
    sql: [`ALTER DATABASE ${NAME} SET ALIAS TO \${db:renamed#}`],
  },
  'COPY FROM DATABASE': {
    wants: 'database',
    sql: [
      "ATTACH ':memory:' AS ${db:copy#}",
      ...['SCHEMA', 'DATA'].map((part) => `COPY FROM DATABASE ${NAME} TO \${db:copy#} (${part})`),
    ],
  },
})

/** What another session does before and after the statement. */
interface Activity extends Entry {
  readonly before?: readonly string[]
  readonly after?: readonly Line[]
  readonly writes?: true
  /** The statement itself goes to another node than its setup and its check. */
  readonly isOnPeer?: true
}

const SECOND_SESSION = { needs: ['multi-session'] } as const

const ACTIVITIES = listEntries<Activity>({
  alone: { isCommon: true },
  'on another node': { ...SECOND_SESSION, isCommon: true, isOnPeer: true },
  'while another session reads': {
    ...SECOND_SESSION,
    before: ['BEGIN', `SELECT i FROM ${NAME}.main.t`],
    after: ['COMMIT'],
  },
  'while another session writes': {
    ...SECOND_SESSION,
    writes: true,
    before: ['BEGIN', `INSERT INTO ${NAME}.main.t VALUES (2)`],
    after: ['COMMIT'],
  },
  'while another session uses it': {
    ...SECOND_SESSION,
    before: [`USE ${NAME}`, IS_DEFAULT],
    after: reconnect('b'),
  },
})

export function listAttachStorm(context: WorkloadContext): CaseList {
  const list = buildCaseList([listAttachForms(context)], context)
  const concurrent = buildConcurrentBasics()
  if (context.supports('multi-session')) return { ...list, basics: [...list.basics, ...concurrent] }
  return { ...list, unsupported: [...list.unsupported, ...concurrent.flatMap(listLabels)] }
}

/** The basics have every form where it succeeds, the common forms where they fail too, and DETACH during every activity. */
function listAttachForms(context: WorkloadContext): Family {
  const combinations = cross(FORMS, STATES, ACTIVITIES).map(([form, state, activity]) => {
    const isUsual = !state.isAttached === (form.wants === 'nothing')
    const isBasic =
      activity.name === 'alone'
        ? form.isCommon || isUsual
        : isUsual && (form.name === 'DETACH' || form.name === 'ATTACH')
    return {
      parts: [form, state, activity],
      isBasic: (isBasic && state.isCommon) || showsReplacement(form, state, activity),
      write: () =>
        canCombine(form, state, activity) ? writeForm([form, state, activity], context) : undefined,
    }
  })
  return { name: 'attached databases', combinations, perCaseMax: 14 }
}

/** DuckDB keeps a database that is replaced with the same path, so `:memory:` must replace a file to have an effect. */
function showsReplacement(form: Form, state: Named<NameState>, activity: Named<Activity>): boolean {
  const attaches = form.replaces && form.leaves === 'database'
  return (
    !!attaches && activity.name === 'alone' && /^(?:attached file|unused name)$/.test(state.name)
  )
}

function fails({ wants }: Form, { isAttached }: NameState): boolean {
  return wants === (isAttached ? 'nothing' : 'database')
}

function canCombine(form: Form, state: NameState, activity: Activity): boolean {
  if (fails(form, state) && form.sql.length > 1) return false
  if (!activity.before) return true
  // DuckDB 1.5 has an internal error if a name is reused while a transaction uses its earlier database.
  return state.isAttached === true && !form.replaces && !(activity.writes && state.isReadOnly)
}

const FIND = statement(`SELECT readonly FROM duckdb_databases() WHERE database_name = '${NAME}'`, {
  compare: ANY_ORDER,
})

/** Without a new connection, only these bring a session back to the case's schema. */
const RETURN_HOME = ['RESET search_path', 'USE ${schema}']

function writeForm(
  [form, state, activity]: readonly [Form, NameState, Activity],
  { supports }: WorkloadContext,
): CombinationScript {
  const isAlone = !supports('multi-session')
  const { before = [], after = [], isOnPeer } = activity
  const hasFailed = fails(form, state)
  const expect = hasFailed ? (form.error ?? 'binder') : 'ok'
  const session = isOnPeer ? 'peer' : 'a'
  const isAttached = hasFailed || !form.leaves ? state.isAttached : form.leaves === 'database'
  const use =
    isAttached && !state.isReadOnly ? `CREATE TABLE ${NAME}.main.later AS SELECT 2 AS i` : FIND
  const leave = isAlone ? RETURN_HOME : reconnect(session)
  return {
    lines: [
      ...state.setup,
      ...sendIn('b', ...before),
      ...sendIn(session, ...form.sql.map((sql) => statement(sql, { expect }))),
      ...(form.switchesDefault ? sendIn(session, IS_DEFAULT) : []),
      ...(form.switchesDefault && !isOnPeer && !isAlone ? sendIn('b', IS_DEFAULT) : []),
      ...sendIn('b', ...after),
      ...(form.switchesDefault ? leave : [use]),
    ],
  }
}
