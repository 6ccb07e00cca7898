import { CAPABILITIES, ENGINE_CAPABILITIES, type Profile } from '../../core/profile.js'
import { duckdb } from './duckdb.js'

/** DuckDB over its own protocol, which has no cancellation, formats, paging or COPY data. */
export const quack: Profile = {
  ...duckdb,
  name: 'quack',
  summary: "A DuckDB server, over DuckDB's own Quack protocol.",
  capabilities: new Set(ENGINE_CAPABILITIES),
}

const NOT_ANSWERED = /^(?:cancel|attach-file|copy-from-stdin.*)$/

/**
 * Quack as the reference. It claims protocol features that only change how a result is transferred,
 * and returns those results in its own format.
 */
export const quackAsReference: Profile = {
  ...quack,
  capabilities: new Set(CAPABILITIES.filter((name) => !NOT_ANSWERED.test(name))),
}
