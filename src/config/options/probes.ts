import type { Commands, Flags } from './flag.js'
import { CONFIG, EXTENSIONS, QUIET, WAIT } from './shared.js'
import { countType, LIST } from './value-types.js'

const PROBED = {
  '--subject <target>':
    'probe this target: lab, a URL or a name from the config file (default: lab)',
  '--profile <name>': 'use this server profile: a name, or a file from probe profile',
  ...EXTENSIONS,
  ...CONFIG,
  ...WAIT,
} satisfies Flags
const WRITES = {
  '--force': 'overwrite files that exist',
  ...QUIET,
} satisfies Flags
const PAGES = {
  '--html <file>': 'write the report as HTML',
  '--json-file <file>': 'write the report as JSON',
} satisfies Flags
const ONLY_TYPE = {
  '--type <name>': {
    description: 'probe only this type, such as DATE or LIST; may be repeated',
    type: LIST,
  },
} satisfies Flags

/** The reference of a probe is always standalone DuckDB. */
export const PROBES = {
  probe: {
    description: 'find out what a server supports: types, SQL, drivers and DuckLake catalogs',
  },
  'probe types': {
    description:
      'compare every type with DuckDB, as a result and as a parameter, in text and binary format',
    flags: {
      ...PROBED,
      ...ONLY_TYPE,
      '--values <n>': {
        description: 'test this many random values per type, besides its edge values',
        default: '20',
        type: countType({ min: 0 }),
      },
      '--seed <number>':
        'generate the values from this seed (default: a random seed, which is printed)',
      ...PAGES,
      ...WRITES,
    },
  },
  'probe sql': {
    description:
      'test which DuckDB statements, clauses, types and functions the server supports (its SQL contract)',
    flags: {
      ...PROBED,
      '--feature <name>': {
        description: 'probe only this feature, such as PIVOT or list_sum; may be repeated',
        type: LIST,
      },
      ...PAGES,
      '--output <file>': 'write the contract to this file, for use with --against',
      '--against <file>': 'print what changed since that contract was written',
      ...WRITES,
    },
  },
  'probe drivers': {
    description:
      'test which drivers work with the server: psycopg, pgjdbc, pgx, node-postgres, SQLAlchemy and others',
    flags: { ...PROBED, ...PAGES, ...WRITES },
  },
  'probe profile': {
    description:
      "write a profile of the server's capabilities and type formats, for use with --profile",
    flags: {
      ...PROBED,
      ...ONLY_TYPE,
      '--output <file>': 'write the profile to this file instead of stdout',
      '--against <file>': 'print what changed since that profile was written',
      ...WRITES,
    },
  },
  'probe ducklake': {
    description: 'test whether the server meets each requirement of a DuckLake catalog',
    flags: PROBED,
  },
} satisfies Commands
