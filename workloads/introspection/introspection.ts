import {
  type Dice,
  defineWorkload,
  type Plan,
  planFrom,
  reach,
  send,
  story,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { PGJDBC } from './recorded/pgjdbc.js'
import { PSQL } from './recorded/psql.js'
import { SQLALCHEMY } from './recorded/sqlalchemy.js'
import {
  buildCatalogStatement,
  getClientName,
  isAboutTable,
  type RecordedCall,
  type RecordedQuery,
  type Recording,
} from './recording.js'
import {
  changeTable,
  createOrDropView,
  createSchemaState,
  createTable,
  DDL_SESSION,
  type SchemaState,
} from './schema-changes.js'
import { buildSuitePlans } from './suite-plans.js'

export const RECORDINGS: readonly Recording[] = [PSQL, PGJDBC, SQLALCHEMY]

interface IntrospectionState extends SchemaState {
  readonly recording: Recording
}

/** Steps reserved for the last action and the closing calls. Describing a table takes up to 12. */
const CLOSING_STEPS = 26

const ALTERS = [
  'add-column',
  'drop-column',
  'rename-column',
  'rename-table',
  'alter-type',
  'alter-default',
  'set-not-null',
  'drop-not-null',
]

function begin(context: WorkloadContext, dice: Dice): IntrospectionState {
  const recording = dice.pick(RECORDINGS)
  const world = Object.assign(createSchemaState(recording.driver, context, dice), { recording })
  createTable(world)
  createTable(world)
  return world
}

function sendCall(world: IntrospectionState, call: RecordedCall, table?: string): void {
  const name = `${getClientName(world.recording)} ${call.name}`
  reach(world, name.replaceAll(/[^a-z]+/gi, '-').toLowerCase())
  for (const query of selectQueries(world, call, table))
    send(world.script, DDL_SESSION, buildCatalogStatement(query, name, table))
}

/** A client stops after its first query if the table does not exist, and psql asks less about a view. */
function selectQueries(
  { recording, relations }: IntrospectionState,
  { queries }: RecordedCall,
  table: string | undefined,
): readonly RecordedQuery[] {
  const kind = relations.get(table ?? '')?.kind
  if (kind === undefined) return queries.slice(0, 1)
  if (kind === 'table' || recording !== PSQL) return queries
  return queries.filter(({ name }) => ['oid', 'flags', 'columns'].includes(name))
}

function listSchema(world: IntrospectionState): void {
  for (const call of world.recording.calls) if (!isAboutTable(call)) sendCall(world, call)
}

function describe(world: IntrospectionState, table: string): void {
  for (const call of world.recording.calls) if (isAboutTable(call)) sendCall(world, call, table)
}

function describeAny(world: IntrospectionState, dice: Dice): void {
  describe(world, dice.pick([...world.relations.keys()]))
}

function describeFormer(world: IntrospectionState, dice: Dice): void {
  if (world.formerNames.length === 0) return
  reach(world, 'former-name')
  describe(world, dice.pick(world.formerNames))
}

function finish(world: IntrospectionState, dice: Dice): Plan {
  using _ = world.walker
  listSchema(world)
  describeAny(world, dice)
  return planFrom(world.script)
}

export const introspection = defineWorkload({
  name: 'introspection',
  summary:
    'The catalog queries of psql, pgjdbc and SQLAlchemy, while tables are created and changed.',
  requires: ['schemas', 'binary-parameters'],
  features: listWorkloadFeatures('introspection'),
  suitePlans: () => buildSuitePlans(RECORDINGS),
  plan: (context) =>
    story<IntrospectionState>({
      begin: (dice) => begin(context, dice),
      intents: [
        { weight: 2, act: createTable },
        { weight: 2, act: createOrDropView },
        {
          weight: 3,
          act: (world, dice) => changeTable(world, dice.pick(['index', 'index', 'drop-index'])),
        },
        { weight: 7, act: (world, dice) => changeTable(world, dice.pick(ALTERS)) },
        { weight: 2, act: (world) => changeTable(world, 'drop-table') },
        { weight: 1, act: listSchema },
        { weight: 4, act: describeAny },
        { weight: 1, act: describeFormer },
      ],
      length: { min: 12, max: 28 },
      full: ({ script }) => script.steps.length > context.maxSteps - CLOSING_STEPS,
      end: finish,
    }),
})
