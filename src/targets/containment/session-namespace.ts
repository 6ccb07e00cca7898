import { HOME } from './case-names.js'

/** Where a session resolves unqualified names, as set by the plan's statements. */
export interface DefaultSchema {
  /** The qualifier of the default schema: `${schema}`, `${db:x}.main`. */
  readonly qualifier: string
  /** The remaining search path entries, in order. */
  readonly further?: readonly string[]
  /** Set if the default is one of the case's databases. Every unqualified name then belongs to the case. */
  readonly database?: string
}

export const HOME_DEFAULT_SCHEMA: DefaultSchema = { qualifier: HOME }

/**
 * Session state derived from its statements. Immutable, because the previous state still applies if
 * a statement fails.
 */
export interface SessionNamespace {
  readonly at: DefaultSchema
  /** Its temporary objects, by `buildObjectKey`. */
  readonly temporary: ReadonlySet<string>
  /** In a transaction, the temporary names that a ROLLBACK restores. */
  readonly committed?: ReadonlySet<string>
}

export const NEW_SESSION: SessionNamespace = { at: HOME_DEFAULT_SCHEMA, temporary: new Set() }
