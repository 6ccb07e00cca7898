import {
  type Entry,
  listEntries,
  type Named,
  SESSION_SETTINGS,
  VOLATILE_EXPRESSIONS,
} from '../../../src/building-blocks.js'
import { copyIn, DUCKDB, expectError, type Write } from './writes.js'

/** An expression whose value depends on more than its text, so that a replica cannot simply repeat it. */
export interface HiddenInput extends Entry {
  readonly expression: string
  /** The reference gets the same value. Other values are compared only between nodes. */
  readonly isPredictable?: true
  /** Another session can use the expression too, and must get its own value. */
  readonly hasDefault?: true
  /** The statements before and after the write's transaction. */
  readonly before?: readonly Write[]
  readonly after?: readonly Write[]
  /** The statements before and after the write, within its transaction. */
  readonly enter?: readonly Write[]
  readonly leave?: readonly Write[]
}

const COMMON_EXPRESSIONS = ['now()', 'random()']

/** Clocks, random values and row orders. */
export const VOLATILE_INPUTS: readonly Named<HiddenInput>[] = VOLATILE_EXPRESSIONS.map(
  ({ name, expression, isShared }) => ({
    name,
    expression,
    ...(!isShared && { needs: DUCKDB }),
    ...(COMMON_EXPRESSIONS.includes(expression) && { isCommon: true }),
  }),
)

const SETTINGS = SESSION_SETTINGS.map(
  ([name, usual, other, expression]): Named<HiddenInput> => ({
    name: `SET ${name}`,
    needs: DUCKDB,
    expression,
    isPredictable: true,
    hasDefault: true,
    before: [`SET ${name} = ${other}`],
    after: [`SET ${name} = ${usual}`],
  }),
)

const LOCAL_TIME = "CAST(timestamp with time zone '2020-01-01 20:00:00+00' AS TIMESTAMP)"
const IS_MARQUESAS_TIME = `SELECT ${LOCAL_TIME} = timestamp '2020-01-01 10:30:00' AS is_set`
const NEXT_VALUE = "nextval('ids#')"
const ADVANCE = `SELECT ${NEXT_VALUE} > 0 AS advanced`

export const SESSION_INPUTS: readonly Named<HiddenInput>[] = [
  ...listEntries<HiddenInput>({
    'temporary table': { ...stage('TEMP', 'INSERT INTO staged# VALUES (5)'), isCommon: true },
    'COPY into a temporary table': {
      ...stage('TEMPORARY', copyIn('COPY staged# FROM STDIN', '5\n')),
      needs: ['copy-from-stdin'],
    },
    'temporary view': {
      isPredictable: true,
      before: ['CREATE TEMP VIEW own# AS SELECT 5 AS x'],
      expression: '(SELECT x FROM own#)',
    },
    'temporary macro': {
      needs: DUCKDB,
      isPredictable: true,
      before: ['CREATE TEMP MACRO own#() AS 5'],
      expression: 'own#()',
    },
    variable: {
      needs: DUCKDB,
      isCommon: true,
      isPredictable: true,
      hasDefault: true,
      before: ['SET VARIABLE own# = 5'],
      expression: "getvariable('own#')",
      after: ['RESET VARIABLE own#'],
    },
    // A server that locks its settings may have any time zone, but hardly this one.
    'time zone': {
      hasDefault: true,
      before: ["SET TimeZone = 'Pacific/Marquesas'", IS_MARQUESAS_TIME],
      expression: LOCAL_TIME,
      after: ["SET TimeZone = 'UTC'"],
    },
    'default time zone': {
      before: ['RESET TimeZone'],
      expression: LOCAL_TIME,
      after: ["SET TimeZone = 'UTC'"],
    },
    'sequence after a query': advanceSequence(ADVANCE),
    'sequence after a rollback': {
      ...advanceSequence('BEGIN', ADVANCE, 'ROLLBACK'),
      needs: ['transactions'],
    },
    'sequence after an error': advanceSequence(
      expectError('conversion', `SELECT CAST('no' || ${NEXT_VALUE} AS INTEGER)`),
    ),
  }),
  ...SETTINGS,
]

function stage(keyword: string, fill: Write): HiddenInput {
  return {
    isPredictable: true,
    before: [`CREATE ${keyword} TABLE staged# (x INTEGER)`],
    enter: [fill],
    expression: '(SELECT x FROM staged#)',
    leave: ['DROP TABLE staged#'],
  }
}

/** A replica that skips these statements, because they write no row, gives the next row another number. */
function advanceSequence(...statements: readonly Write[]): HiddenInput {
  return { before: ['CREATE SEQUENCE ids#', ...statements], expression: NEXT_VALUE }
}
