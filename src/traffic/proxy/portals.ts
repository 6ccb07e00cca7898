import type { Bind } from '../../wire/server/frontend-message.js'
import type { LoggedText, TraceLog } from './trace-log.js'

export interface PreparedText {
  readonly name: string
  readonly sql: string
  /** The types of its parameters, as the client declared them or the server described them; 0 where nobody did. */
  oids: readonly number[]
  /** Those that the client has declared. */
  readonly declared: readonly number[]
}

export interface Portal {
  readonly bind: Bind
  readonly statement: PreparedText | undefined
  /** Set once it was executed. */
  text?: LoggedText
  /** The pages that did not end its rows. */
  pages: number
  /** The server has more rows of it. */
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

  /** A portal that ends after its first page was abandoned by the client. */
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
