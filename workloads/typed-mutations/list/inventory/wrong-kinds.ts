import {
  cross,
  type Entry,
  type Family,
  listEntries,
  type Named,
  statement,
} from '../../../../src/building-blocks.js'
import { DUCKDB, KEYS } from '../writes.js'

/** A kind of object in a schema. */
interface Kind extends Entry {
  /** Its names in DROP and COMMENT. */
  readonly keywords: readonly string[]
  /** What follows CREATE. */
  readonly definition: string
  /** A statement whose outcome shows whether the object is still there. */
  readonly use: string
  /** It needs the table `base#`. */
  readonly isOnTable?: true
}

/** Tables and views come last, because a server is most likely to confuse them, and would then remove the object. */
const KINDS = listEntries<Kind>({
  sequence: { keywords: ['SEQUENCE'], definition: 'SEQUENCE o#', use: 'DROP SEQUENCE o#' },
  type: { keywords: ['TYPE'], definition: 'TYPE o# AS INTEGER', use: 'DROP TYPE o#' },
  index: {
    needs: KEYS,
    keywords: ['INDEX'],
    definition: 'INDEX o# ON base# (k)',
    use: 'DROP INDEX o#',
    isOnTable: true,
  },
  macro: {
    keywords: ['MACRO', 'FUNCTION'],
    definition: 'MACRO o#() AS 1',
    use: 'SELECT o#() AS k',
  },
  'table macro': {
    keywords: ['MACRO TABLE'],
    definition: 'MACRO o#() AS TABLE SELECT 2 AS k',
    use: 'SELECT k FROM o#()',
  },
  view: {
    isCommon: true,
    keywords: ['VIEW'],
    definition: 'VIEW o# AS SELECT 3 AS k',
    use: 'SELECT k FROM o#',
  },
  table: {
    isCommon: true,
    keywords: ['TABLE'],
    definition: 'TABLE o# AS SELECT 4 AS k',
    use: 'SELECT k FROM o#',
  },
})

/** A statement of DDL. */
interface Verb extends Entry {
  /** Prints the statements that are meant for this kind of object. */
  readonly print: (kind: Named<Kind>) => readonly string[]
}

const ALTERS: Readonly<Record<string, readonly string[]>> = {
  sequence: ['ALTER SEQUENCE o# OWNED BY missing#'],
  view: ['ALTER VIEW o# RENAME TO renamed#'],
  table: ['ALTER TABLE o# ADD COLUMN n INTEGER', 'ALTER TABLE o# RENAME TO renamed#'],
}

const VERBS = listEntries<Verb>({
  DROP: { isCommon: true, print: ({ keywords }) => keywords.map((word) => `DROP ${word} o#`) },
  COMMENT: {
    print: ({ name, keywords }) => [
      ...keywords.map((word) => `COMMENT ON ${word} o# IS '${word}'`),
      ...(name === 'table' ? ["COMMENT ON COLUMN o#.k IS 'COLUMN'"] : []),
    ],
  },
  ALTER: { print: ({ name }) => ALTERS[name] ?? [] },
  // An index is created on the object, because DuckDB does not replace indexes.
  CREATE: {
    print: ({ definition, isOnTable }) => [
      isOnTable ? 'CREATE INDEX i# ON o# (k)' : `CREATE OR REPLACE ${definition}`,
    ],
  },
})

/** DuckDB rejects most of these statements, but not all, so only the reference knows their outcomes. */
export function listWrongKinds(): Family {
  const combinations = cross(VERBS, KINDS).map(([verb, kind]) => ({
    parts: [{ ...verb, name: `${verb.name} for other kinds`, needs: DUCKDB }, kind],
    isBasic: verb.isCommon && kind.isCommon,
    write: () => ({
      lines: [
        ...(kind.isOnTable ? ['CREATE TABLE base# (k INTEGER)'] : []),
        `CREATE ${kind.definition}`,
        ...[...KINDS.filter((other) => other !== kind).flatMap(verb.print), kind.use].map((sql) =>
          statement(sql),
        ),
      ],
    }),
  }))
  return { name: 'wrong kinds of object', combinations, repeatsEntries: true, isInventory: true }
}
