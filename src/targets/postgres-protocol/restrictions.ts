import { firstLine } from '../../core/clip.js'
import { type Failure, isDiskFull } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { hasDatabasePerConnection, type ServerFacts } from '../../core/server-facts.js'
import type { Pooler } from './overrides.js'

/** Properties of an endpoint that prevent goldeneye from running some tests. */
export interface EndpointRestrictions {
  readonly address: string
  readonly user: string
  /** The endpoint's error for CREATE SCHEMA. */
  readonly noSchema: Failure | undefined
  /** The same error, if the statement works in the extended protocol. */
  readonly commandError?: Failure
  readonly profile?: Pick<Profile, 'missingCatalog'>
  /** Whether the endpoint created the schema despite that error. */
  readonly isCreated: boolean
  /** Whether the connection limit left no room for goldeneye's internal connection alongside the others. */
  readonly isNarrow: boolean
  readonly pooler?: Pooler
  readonly server?: ServerFacts
}

/** Returns one message per restriction, including how to lift it. */
export function describeRestrictions(seen: EndpointRestrictions): readonly string[] {
  return [
    ...(seen.noSchema ? [describeNoSchema(seen, seen.noSchema)] : []),
    ...describeOwnDatabases(seen),
    ...describeWorkarounds(seen),
    ...describeConnectionLimit(seen),
    ...describePooler(seen),
  ]
}

function describeNoSchema(
  { address, user, isCreated }: EndpointRestrictions,
  refusal: Failure,
): string {
  const reason = refusal.message.replace(/(?<!\s)\s*\n.*/s, '').replace(/\.$/, '')
  if (isCreated)
    return `${address} creates the schema but returns an error for CREATE SCHEMA (${reason}), so only statements that create nothing are run; fix the error to run the rest`
  const [what, help] = isDiskFull(refusal)
    ? [`the disk of ${address} is full`, 'free up disk space']
    : [
        `${address} does not allow user "${user}" to create schemas`,
        'let the user create schemas (in PostgreSQL: GRANT CREATE ON DATABASE)',
      ]
  return `${what} (${reason}), so only statements that create nothing are run; to run the rest, ${help}`
}

function describeOwnDatabases({ address, server }: EndpointRestrictions): readonly string[] {
  return hasDatabasePerConnection(server)
    ? [
        `${address} is declared to give each connection its own database, so isolation, conflicts, reconnects and concurrent clients are not tested`,
      ]
    : []
}

function describeWorkarounds({ address, commandError, profile }: EndpointRestrictions): string[] {
  const messages: string[] = []
  if (commandError)
    messages.push(
      `${address} returns an error for CREATE SCHEMA as a simple query (${firstLine(commandError.message)}), so statements without a result are sent in the extended protocol`,
    )
  if (profile?.missingCatalog?.length)
    messages.push(
      `${address} lacks ${profile.missingCatalog.join(', ')}, so final states are compared without that part of the catalog`,
    )
  return messages
}

function describeConnectionLimit({
  address,
  user,
  isNarrow,
}: EndpointRestrictions): readonly string[] {
  if (!isNarrow) return []
  return [
    `${address} allows only a few connections for user "${user}", so cases with more sessions are skipped or not executed; \
to run them, raise the limit (in PostgreSQL: max_connections, or CONNECTION LIMIT of the role)`,
  ]
}

function describePooler({ address, pooler }: EndpointRestrictions): readonly string[] {
  if (!pooler) return []
  const effect =
    pooler.mode === 'session'
      ? 'goldeneye resets each connection before closing it'
      : 'session state, named prepared statements and cancel requests are not tested; connect directly to test them'
  return [`${address} is a connection pooler in ${pooler.mode} mode, so ${effect}`]
}
