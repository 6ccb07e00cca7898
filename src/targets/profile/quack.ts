import { CAPABILITIES, ENGINE_CAPABILITIES, type Profile } from '../../model/profile.js'
import { duckdb } from './duckdb.js'

/** A DuckDB behind its own protocol, which has no cancel, formats or pages, and carries no data for a COPY. */
export const quack: Profile = {
  ...duckdb,
  name: 'quack',
  summary: "A DuckDB server, by DuckDB's own protocol.",
  capabilities: new Set(ENGINE_CAPABILITIES),
}

const NOT_ANSWERED = /^(?:cancel|attach-file|copy-from-stdin.*)$/

/** As the reference: of what the other side is sent in another form, it gives the answer in its own. */
export const quackAsReference: Profile = {
  ...quack,
  capabilities: new Set(CAPABILITIES.filter((name) => !NOT_ANSWERED.test(name))),
}
