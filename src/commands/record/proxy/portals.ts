import type { Bind } from '../../../wire/server/frontend-message.js'
import type { LoggedText, TraceLog } from './trace-log.js'

export interface PreparedText {
  readonly name: string
  readonly sql: string
  /** The parameter types, as declared by the client or described by the server. 0 if unknown. */
  oids: readonly number[]
  /** The parameter types that the client declared. */
  readonly declared: readonly number[]
}

export interface Portal {
  readonly bind: Bind
  readonly statement: PreparedText | undefined
  /** Set once the portal has been executed. */
  text?: LoggedText
  /** The number of fetches that ended with PortalSuspended. */
  pages: number
  /** Whether the server has more rows to return. */
  isSuspended: boolean
}

export class Portals {
  private readonly byName = new Map<string, Portal>()

  constructor(
    private readonly log: TraceLog,
    private readonly session: string,
  ) {}

  get(name: string): Portal | undefined {
    return this.byName.get(name)
  }

  bind(bind: Bind, statement: PreparedText | undefined): void {
    this.drop(bind.portal)
    this.byName.set(bind.portal, { bind, statement, pages: 0, isSuspended: false })
  }

  /** Drops a portal. If it is suspended after its first fetch, the trace records it as abandoned. */
  drop(name: string): void {
    const portal = this.byName.get(name)
    this.byName.delete(name)
    if (portal?.isSuspended && portal.pages === 1 && portal.text)
      this.log.more(this.session, portal.text, { abandoned: true })
  }

  dropAll(): void {
    for (const name of [...this.byName.keys()]) this.drop(name)
  }
}
