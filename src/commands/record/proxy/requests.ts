import type { SeenMessage } from './message-scanner.js'
import type { Portal, PreparedText } from './portals.js'
import type { LoggedText } from './trace-log.js'

/** A client request that the server has not answered yet. */
export type Request = RequestBody & {
  /** Reverts the recorder's state change, if the server rejects or skips the request. */
  readonly undo?: () => void
}

type RequestBody =
  /** CopyData, CopyDone or CopyFail that the server has not asked for yet, as pgx sends them. */
  | { readonly kind: 'rows'; readonly message: SeenMessage }
  | { readonly kind: 'query'; readonly text: LoggedText | undefined }
  | { readonly kind: 'parse' | 'describe'; readonly statement: PreparedText | undefined }
  | { readonly kind: 'bind' | 'close' | 'describe-portal' | 'sync' | 'call' }
  | { readonly kind: 'execute'; readonly text: LoggedText; readonly portal: Portal | undefined }

function endsWithReady({ kind }: Request): boolean {
  return kind === 'query' || kind === 'sync' || kind === 'call'
}

/** The pending requests of one connection, in the order in which the server answers them. */
export class Requests {
  private waiting: Request[] = []

  get current(): Request | undefined {
    // Outside a COPY, the server discards COPY data without a response.
    while (this.waiting[0]?.kind === 'rows') this.waiting.shift()
    return this.waiting[0]
  }

  push(request: Request): void {
    this.waiting.push(request)
  }

  finish(...kinds: readonly Request['kind'][]): Request | undefined {
    const { current } = this
    return current && kinds.includes(current.kind) ? this.waiting.shift() : undefined
  }

  /** At ReadyForQuery: removes everything up to the request that it answers, which is returned. */
  finishAll(): Request | undefined {
    const at = this.waiting.findIndex(endsWithReady)
    return this.waiting.splice(0, at < 0 ? this.waiting.length : at + 1).at(-1)
  }

  /** After an error: removes the requests that the server skips, up to the next Sync. */
  skip(): { readonly skipped: readonly Request[]; readonly isSynced: boolean } {
    const at = this.waiting.findIndex(endsWithReady)
    const skipped = this.waiting.splice(0, at < 0 ? this.waiting.length : at)
    return { skipped, isSynced: at >= 0 }
  }

  /**
   * Removes the data that the client has already sent for the COPY that starts now, and any Sync
   * within it, which the server ignores.
   */
  takeRows(): readonly SeenMessage[] {
    const isLast = (one: Request) => one.kind === 'rows' && one.message.type !== 'd'
    const last = this.waiting.findIndex(isLast)
    const taken = this.waiting.splice(1, last < 0 ? this.waiting.length : last)
    this.waiting.splice(1, 0, ...taken.filter(({ kind }) => kind !== 'rows' && kind !== 'sync'))
    return taken.flatMap((one) => (one.kind === 'rows' ? [one.message] : []))
  }
}
