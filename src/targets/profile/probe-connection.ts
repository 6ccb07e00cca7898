import type { Reply } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import type { FilesDirectory } from '../binder.js'

/** What a probe needs: a dedicated connection, a unique name, and a folder for files. */
export interface ProfileProbeConnection {
  /** Sends one statement. Without `timeoutMs`, the connection's default timeout applies. */
  readonly ask: (question: Statement, timeoutMs?: number) => Promise<Reply>
  /** Sends a statement on a second connection. */
  readonly askBeside: (question: Statement, timeoutMs: number) => Promise<Reply>
  /** A name that starts with `goldeneye_`, for the schema and database that the probe creates and drops. */
  readonly name: string
  readonly files: FilesDirectory | undefined
  /** Sends no cancel request, and assumes that the server supports them. */
  readonly skipsCancel?: boolean
}
