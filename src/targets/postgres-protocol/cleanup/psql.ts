import { maskParameter } from '../../../core/connection-secrets.js'
import { quoteShellWord } from '../../../core/shell-word.js'
import type { Shell } from '../../../core/target.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import {
  type ConnectionSettings,
  formatAddress,
  formatLogin,
  getUnixSocketPath,
} from '../settings/connection-settings.js'
import { toLibpqParameters } from '../settings/libpq-parameters.js'

/** The psql command for an endpoint, and the statement that selects the scope's schema. Never contains a password. */
export function buildPsqlShell(settings: ConnectionSettings, schema: string): Shell {
  return {
    command: buildPsqlCommand(settings),
    first: `SET search_path = ${quoteString(schema)};`,
  }
}

/** Builds a psql command line that removes an object. `verb` is a command such as `DROP SCHEMA`. */
export function buildPsqlRemovalCommand(
  settings: ConnectionSettings,
  verb: string,
  name: string,
): string {
  const cascade = verb === 'DROP SCHEMA' ? ' CASCADE' : ''
  return `${buildPsqlCommand(settings)} -c ${quoteShellWord(`${verb} ${quoteIdentifier(name)}${cascade}`)}`
}

function buildPsqlCommand(settings: ConnectionSettings): string {
  const {
    host: _,
    port: _port,
    user: _user,
    dbname: _database,
    ...more
  } = toLibpqParameters([settings])
  const places = [settings, ...(settings.others ?? [])].map((place) =>
    getUnixSocketPath(place) === undefined
      ? formatAddress({ ...place, others: [] })
      : `${encodeURIComponent(place.host)}:${place.port}`,
  )
  // Not URLSearchParams: it writes a space as `+`, which libpq reads as a plus sign.
  const query = Object.entries(more).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${encodeURIComponent(maskParameter(name, value))}`],
  )
  const { user, database } = formatLogin(settings)
  const path = `${places.join(',')}/${encodeURIComponent(database)}?${query.join('&')}`
  return `psql ${quoteShellWord(`postgres://${encodeURIComponent(user)}@${path}`)}`
}
