import type { WireMessage } from '../../wire/server/frame-reader.js'
import type { ClientRequest, ProxiedConnection } from './requests.js'

/** Handles one client request in place of the server. */
export interface Interceptor {
  (request: ClientRequest, connection: ProxiedConnection): Promise<readonly WireMessage[]>
  /** Whether the client gets a message that answers no request, such as those of the login. Default: yes. */
  readonly forwards?: (message: WireMessage) => boolean
  /** Whether the connection stays open after this startup message. Default: yes. */
  readonly accepts?: (startup: Buffer) => boolean
}

/** What a fault knows about its server. */
export interface FaultyServer {
  readonly isStandby: () => boolean
  /** Reports that the mutant has acted. The proxy does so itself if any message is changed. */
  readonly onActed: () => void
}

/**
 * Called once per server. The function that it returns is called for each connection, before the
 * client logs in.
 */
export type Fault = (server: FaultyServer) => () => Interceptor | Promise<Interceptor>

export interface ProxyMutant {
  /** Describes the bug, for `goldeneye list mutants`. */
  readonly summary: string
  readonly fault: Fault
}

export const pass: Interceptor = (asked, talk) => talk.exchange(asked.frames)

/**
 * Defines a mutant that may send its own statements around a request. Requests that end in Flush
 * pass through, because extra statements would close the client's portals.
 */
export function defineRequestMutant(
  summary: string,
  fault: (server: FaultyServer) => () => Interceptor,
): ProxyMutant {
  return {
    summary,
    fault: (server) => {
      const connected = fault(server)
      return () => {
        const intercept = connected()
        return (asked, talk) => (asked.isFlushed ? pass : intercept)(asked, talk)
      }
    },
  }
}

export function defineResponseMutant(
  summary: string,
  change: (answer: readonly WireMessage[], asked: ClientRequest) => readonly WireMessage[],
): ProxyMutant {
  const intercept: Interceptor = async (asked, talk) =>
    change(await talk.exchange(asked.frames), asked)
  return { summary, fault: () => () => intercept }
}
