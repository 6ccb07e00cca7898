import {
  DummyDriver,
  Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
} from 'kysely'

/** Accepts any table and column names, because a plan's schema only exists while the plan is generated. */
export type AnySchema = Readonly<Record<string, Readonly<Record<string, unknown>>>>

export const builder = new Kysely<AnySchema>({
  dialect: {
    createAdapter: () => new PostgresAdapter(),
    createDriver: () => new DummyDriver(),
    createIntrospector: (db) => new PostgresIntrospector(db),
    createQueryCompiler: () => new PostgresQueryCompiler(),
  },
})
