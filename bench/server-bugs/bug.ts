import type { EngineSession } from '../../src/lab/engine.js'
import type { WireMessage } from '../../src/wire/server/frame-reader.js'

/** A past bug of a real server, imitated from its fix. */
export interface ServerBug {
  readonly name: string
  /** The commit that fixed it. */
  readonly source: string
  /** Gives one connection the bug. It calls `acted` each time that the bug takes effect. */
  readonly infect: (session: EngineSession, acted: () => void) => BuggySession
  readonly example: Example
}

export interface BuggySession extends EngineSession {
  /** Sees each message of the client before the server does, and may replace it. */
  receive?(message: WireMessage): WireMessage
}

interface Example {
  readonly setup: readonly Step[]
  /** The healthy server returns `right` for it, and the buggy one `wrong`. */
  readonly trigger: Step
  readonly right: Answer
  readonly wrong: Answer
  /** A similar statement that the bug must not affect. It runs just before the trigger. */
  readonly nearMiss: Step
}

/** The rows as text, such as `1,a; 2,NULL`, or a pattern for the error message. */
export type Answer = string | RegExp

/** A simple query, or a statement in the extended protocol. */
export type Step =
  | string
  | {
      readonly sql: string
      /** A Buffer is sent in binary format. */
      readonly values?: readonly (string | Buffer | null)[]
      readonly oids?: readonly number[]
      readonly isOnOtherConnection?: true
    }
