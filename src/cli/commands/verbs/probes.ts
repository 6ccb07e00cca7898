import { CONFIG, EXTENSIONS, type Flags, QUIET, WAIT } from '../flags.js'

import type { Subcommands } from './verb.js'

const PROBED: Flags = {
  '--subject <target>': 'what is probed: lab, a URL, a configured name (default: lab)',
  '--profile <name>': 'a profile, or a file that probe profile has written',
  ...EXTENSIONS,
  ...CONFIG,
  ...WAIT,
}
const WRITES: Flags = {
  '--force': 'overwrite files that exist',
  ...QUIET,
}
const PAGES: Flags = {
  '--html <file>': 'write the report as a page',
  '--json <file>': 'write the report as JSON',
}
const ONLY_TYPE: Flags = {
  '--type <name>': { says: 'only this type, like DATE or LIST; may be repeated', many: true },
}

/** The reference of a probe is always standalone DuckDB. */
export const PROBES: Subcommands = {
  probe: {
    says: 'what an endpoint is: its types as a matrix, its SQL contract, its drivers, its profile, its fitness for a DuckLake catalog',
  },
  'probe types': {
    says: 'every type, as result and parameter, in text and binary, compared with DuckDB',
    flags: {
      ...PROBED,
      ...ONLY_TYPE,
      '--values <n>': 'random values of each type, beside its edge values (default: 20)',
      '--seed <number>': 'the same seed gives the same values (default: random, printed)',
      ...PAGES,
      ...WRITES,
    },
    run: async (options) => (await import('../probe/probe-types.js')).probeTypes(options),
  },
  'probe sql': {
    says: 'what it makes of every statement, clause, type and function of DuckDB: its SQL contract',
    flags: {
      ...PROBED,
      '--feature <name>': {
        says: 'only this feature, like PIVOT or list_sum; may be repeated',
        many: true,
      },
      ...PAGES,
      '--output <file>': 'write the contract there, for a later --against',
      '--against <file>': 'print what changed since that contract was written',
      ...WRITES,
    },
    run: async (options) => (await import('../probe/probe-sql.js')).probeSql(options),
  },
  'probe drivers': {
    says: 'which drivers work with it: psycopg, pgjdbc, pgx, node-postgres, SQLAlchemy, ...',
    flags: { ...PROBED, ...PAGES, ...WRITES },
    run: async (options) => (await import('../probe/probe-drivers.js')).probeDriversOf(options),
  },
  'probe profile': {
    says: 'learn what an endpoint can do and how it spells every type, as a file',
    flags: {
      ...PROBED,
      ...ONLY_TYPE,
      '--output <file>': 'write the profile there instead of to stdout',
      '--against <file>': 'print what changed since that profile was written',
      ...WRITES,
    },
    run: async (options) => (await import('../probe/probe-types.js')).probeProfile(options),
  },
  'probe ducklake': {
    says: 'whether an endpoint is fit to hold a DuckLake catalog, need by need',
    flags: PROBED,
    run: async (options) => (await import('../probe/probe.js')).probeDucklake(options),
  },
}
