import { copyString } from '../../../core/files/copy-string.js'
import { anyOf } from './log-words.js'

const RECEIVED = new RegExp(`^(?:${anyOf('received')}) ?:`, 'iu')

/** Matches `connection authorized: user=me database=shop` in any language. */
const AUTHORIZED = new RegExp(
  `^(?:${anyOf('authorized')}) ?: [^\\s=]+=\\S+ (?:base de données |database |[^\\s=]+=)(\\S+)`,
  'iu',
)

interface LoggedLine {
  /** The session as identified by the prefix, often only a process id. */
  readonly session: string
  /** The 1-based line number within the session. */
  readonly number: number | undefined
  readonly text: string
}

/** Distinguishes sessions with the same process id, which the operating system reuses. */
export class ProcessSessions {
  private readonly last = new Map<string, { turn: number; number: number; database: string }>()

  /** Call it for each line of the log, in order. */
  of({ session, number = 0, text }: LoggedLine): { readonly session: string; database: string } {
    if (session === '') return { session, database: '' }
    const last = this.last.get(session) ?? { turn: 1, number: 0, database: '' }
    if (!this.last.has(session)) this.last.set(copyString(session), last)
    const isAgain = last.number > 0 && number > 0 && number <= last.number
    if (isAgain || (number === 0 && RECEIVED.test(text)))
      Object.assign(last, { turn: last.turn + 1, database: '' })
    last.number = number
    const database = AUTHORIZED.exec(text)?.[1]
    if (database !== undefined) last.database = copyString(database)
    const name = last.turn === 1 ? session : `${session} #${last.turn}`
    return { session: name, database: last.database }
  }
}
