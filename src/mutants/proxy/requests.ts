import { appendAll } from '../../core/long-lists.js'
import type { TransactionStatus } from '../../core/outcome.js'
import { splitStatements } from '../../sql/split.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import type { WireMessage } from '../../wire/server/frame-reader.js'
import { readFrontendMessage } from '../../wire/server/frontend-message.js'
import type { DescribedColumn } from '../../wire/server/messages.js'

/** A client's prepared statement. The unnamed statement has an empty name. */
export interface Prepared {
  readonly name: string
  readonly sql: string
  /** Undefined until the client has asked for a description. */
  columns: readonly DescribedColumn[] | undefined
}

export interface BoundPortal {
  readonly statement: Prepared
  readonly parameters: readonly (Buffer | null)[]
  readonly formats: readonly number[]
  /** The columns from the portal's description, if the client requested one. */
  columns: readonly DescribedColumn[] | undefined
  pages: number
}

export interface RequestedStatement {
  readonly sql: string
  /** Undefined for a simple query. */
  readonly portal?: BoundPortal | undefined
}

/**
 * Everything a client sends before it waits: a simple query, messages up to a Sync or Flush, or
 * COPY data.
 */
export interface ClientRequest {
  readonly frames: readonly WireMessage[]
  readonly isSimple: boolean
  /** Whether the request ends with a Flush, so the client may keep using its portals. */
  readonly isFlushed: boolean
  readonly statements: readonly RequestedStatement[]
  /** The targets of the request's Describe messages, in order. */
  readonly described: readonly (Prepared | BoundPortal | undefined)[]
}

/** Parses one connection's requests, and tracks its prepared statements and portals by name. */
export class RequestReader {
  private readonly statements = new Map<string, Prepared>()
  private readonly portals = new Map<string, BoundPortal>()

  /** `left` holds the remaining statements of the previous request, if it stopped in the middle of a COPY. */
  read(frames: readonly WireMessage[], left: readonly RequestedStatement[]): ClientRequest {
    const statements = [...left]
    const described: (Prepared | BoundPortal | undefined)[] = []
    for (const frame of frames) {
      const message = readFrontendMessage(frame)
      if (message.kind === 'query')
        appendAll(
          statements,
          splitStatements(message.sql).map(({ text }) => ({ sql: text })),
        )
      else if (message.kind === 'parse')
        this.statements.set(message.name, { ...message, columns: undefined })
      else if (message.kind === 'bind') {
        const { statement: name, parameters, resultFormats: formats } = message
        const statement = this.statements.get(name) ?? { name, sql: '', columns: undefined }
        const portal = { statement, parameters, formats, columns: undefined, pages: 0 }
        this.portals.set(message.portal, portal)
      } else if (message.kind === 'describe')
        described.push((message.of === 'portal' ? this.portals : this.statements).get(message.name))
      else if (message.kind === 'execute') {
        const portal = this.portals.get(message.portal)
        if (portal) statements.push({ sql: portal.statement.sql, portal })
      }
    }
    const end = frames.at(-1)?.type
    const isSimple = end === 'Q' || end === 'c' || end === 'f'
    return { frames, isSimple, isFlushed: end === 'H', statements, described }
  }
}

/** The request's statement if it has exactly one, otherwise undefined. */
export function getSingleStatement({ statements }: ClientRequest): string | undefined {
  return statements.length === 1 ? statements[0]?.sql : undefined
}

/** Returns BEGIN, COMMIT or ROLLBACK if the request consists of just that statement. */
export function getTransactionCommand(
  request: ClientRequest,
): 'BEGIN' | 'COMMIT' | 'ROLLBACK' | undefined {
  const kind = statementKind(getSingleStatement(request) ?? '')
  return controlsTransaction(kind) ? kind : undefined
}

/** A client's connection to the server, as a fault sees it. */
export interface ProxiedConnection {
  readonly status: TransactionStatus
  /** The statements that have succeeded in the client's transaction so far, without BEGIN. */
  readonly done: readonly RequestedStatement[]
  /** Set this to keep the server connection open after the client disconnects. */
  outlivesClient: boolean
  /** Sends the messages of a complete request and returns the server's whole response. */
  exchange(frames: readonly WireMessage[]): Promise<readonly WireMessage[]>
  /** Sends the fault's own statement, which the client does not see. */
  ask(sql: string): Promise<readonly WireMessage[]>
  /** Whether a cancel request arrived while the session was idle, since the last call. */
  wasCancelledIdle(): boolean
  /** Closes the client's connection without a response. Throws to abort the request. */
  hangUp(): never
}
