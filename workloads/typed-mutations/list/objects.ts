import {
  type CombinationScript,
  cross,
  type Entry,
  type Family,
  type Line,
  listEntries,
} from '../../../src/building-blocks.js'
import { CONTEXTS, type Context, sendInContext } from './contexts.js'
import { allowRejection, DUCKDB, expectError, type Write } from './writes.js'

/** A kind of catalog object. */
interface ObjectKind extends Entry {
  readonly keyword: string
  /** The keyword in DROP and COMMENT, if it differs. */
  readonly dropKeyword?: string
  /** Returns what follows the name in CREATE. Each version gives `use` a different result. */
  readonly define: (version: number) => string
  readonly use: Write
}

const KINDS = listEntries<ObjectKind>({
  view: {
    keyword: 'VIEW',
    define: (version) => ` (x) AS SELECT ${version}`,
    use: 'SELECT x FROM o#',
  },
  sequence: {
    keyword: 'SEQUENCE',
    define: (version) => ` INCREMENT BY 2 NO MINVALUE MAXVALUE 99 START WITH ${version} CYCLE`,
    use: allowRejection("SELECT nextval('o#') AS x"),
  },
  macro: {
    needs: DUCKDB,
    keyword: 'MACRO',
    define: (version) => `(a, b := ${version}) AS a + b`,
    use: 'SELECT o#(1) AS x',
  },
  function: {
    needs: DUCKDB,
    keyword: 'FUNCTION',
    define: (version) => `() AS ${version}`,
    use: 'SELECT o#() AS x',
  },
  'table macro': {
    needs: DUCKDB,
    keyword: 'MACRO',
    dropKeyword: 'MACRO TABLE',
    define: (version) => `(a) AS TABLE SELECT a + ${version} AS x`,
    use: 'SELECT x FROM o#(1)',
  },
  enum: {
    needs: DUCKDB,
    keyword: 'TYPE',
    define: (version) => ` AS ENUM ('z', 'it''s ${version}')`,
    use: 'SELECT enum_last(CAST(NULL AS o#)) AS x',
  },
  'type alias': {
    needs: DUCKDB,
    keyword: 'TYPE',
    define: (version) => ` AS DECIMAL(9, ${version})`,
    use: 'SELECT CAST(CAST(1.234 AS o#) AS VARCHAR) AS x',
  },
})

/** What happens to an object. Except with `isNew`, its first version exists. */
interface ObjectChange extends Entry {
  readonly print: (kind: ObjectKind) => readonly string[]
  readonly isNew?: true
  readonly removes?: true
}

const CHANGES = listEntries<ObjectChange>({
  create: { isNew: true, print: (kind) => [create(kind, 1)] },
  comment: { isCommon: true, print: (kind) => [`COMMENT ON ${nameObject(kind)} IS 'it''s'`] },
  drop: { isCommon: true, removes: true, print: (kind) => [`DROP ${nameObject(kind)}`] },
  replace: { needs: DUCKDB, print: (kind) => [create(kind, 2, 'CREATE OR REPLACE')] },
  'drop-and-create': { print: (kind) => [`DROP ${nameObject(kind)}`, create(kind, 2)] },
})

export function listObjects(): Family {
  const contexts = CONTEXTS.filter(({ isCommon }) => isCommon)
  const combinations = cross(KINDS, CHANGES, contexts).map(([kind, change, context]) => ({
    parts: [change, kind, context],
    isBasic: change.isCommon && context.name === 'autocommit',
    write: () => writeChange(kind, change, context),
  }))
  return { name: 'catalog objects', combinations }
}

function writeChange(
  kind: ObjectKind,
  change: ObjectChange,
  context: Context,
): CombinationScript | undefined {
  const body = sendInContext(context, change.print(kind))
  const setup: readonly Line[] = change.isNew ? [] : [create(kind, 1)]
  const isGone = context.undoes ? change.isNew : change.removes
  return (
    body && { lines: [...setup, ...body, isGone ? expectError('catalog', kind.use) : kind.use] }
  )
}

function create({ keyword, define }: ObjectKind, version: number, verb = 'CREATE'): string {
  return `${verb} ${keyword} o#${define(version)}`
}

function nameObject({ keyword, dropKeyword = keyword }: ObjectKind): string {
  return `${dropKeyword} o#`
}
