import * as z from 'zod'
import { DATABASE_SHARINGS, POOL_MODES, STORAGE_KINDS } from '../core/server-facts.js'

/** A target's `server` setting. */
export const serverFactsSchema = z
  .strictObject({
    duckdb: z
      .string()
      .regex(/^\d+\.\d+\.\d+(?:-[\w.]+)?$/, 'must be a version such as 1.4.4')
      .optional()
      .describe('The DuckDB version that the server runs, such as `1.4.4`.'),
    storage: z
      .enum(STORAGE_KINDS)
      .optional()
      .describe('Where the default database is stored. A detected DuckLake still needs `scratch`.'),
    storageVersion: z
      .string()
      .regex(/^v\d+\.\d+\.\d+$/, 'must be a storage version such as v1.0.0')
      .optional()
      .describe('The storage version of the database file, such as `v1.0.0`.'),
    pooler: z
      .enum(POOL_MODES)
      .optional()
      .describe('The mode of the connection pooler in front of the server.'),
    database: z
      .enum(DATABASE_SHARINGS)
      .optional()
      .describe(
        'Whether each connection has its own database. It is never detected. Same as `--server-database`. Default: `shared`.',
      ),
  })
  .refine(({ storage = 'file', storageVersion }) => storage === 'file' || !storageVersion, {
    path: ['storageVersion'],
    message: 'applies only if "storage" is "file"',
  })
