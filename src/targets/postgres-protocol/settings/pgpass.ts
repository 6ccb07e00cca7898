import { statSync } from 'node:fs'
import { UsageError } from '../../../core/errors.js'
import { readTextFile } from '../../../core/files/read-text.js'
import { SOCKET_FOLDERS } from './host-list.js'

/** The lookup key for a password in a pgpass file. */
export interface PgpassKey {
  readonly host: string
  readonly port: number
  readonly database: string
  readonly user: string
}

/** The group and world permission bits. */
const OTHERS = 0o077

/** Reads a pgpass file. As in libpq, the file is ignored if anyone but its owner has access. */
export function readPgpass(
  path: string,
  onWarning: (sentence: string) => void = () => undefined,
): string | undefined {
  try {
    const facts = statSync(path)
    if (!facts.isFile()) return undefined
    if ((facts.mode & OTHERS) === 0) return readTextFile(path)
    onWarning(`${path} is ignored because other users can read it; restrict it with chmod 600.`)
    return undefined
  } catch (error) {
    if (error instanceof UsageError) onWarning(error.message)
    return undefined // Most users have no such file.
  }
}

/**
 * Returns the password of the first matching `host:port:database:user:password` line. `*` matches
 * anything, and `\:` is a literal colon.
 */
export function findPgpassPassword(pgpass: string, key: PgpassKey): string | undefined {
  const { host, port, database, user } = key
  // libpq looks up the default Unix socket as localhost.
  const hosts = SOCKET_FOLDERS.includes(host) ? [host, 'localhost'] : [host]
  const wanted = [hosts, [String(port)], [database], [user]]
  for (const line of pgpass.split(/\r?\n/)) {
    if (line.startsWith('#')) continue
    const fields = splitPgpassLine(line)
    if (fields.length < 5) continue
    const plain = fields.map((field) => field.replace(/\\(.)/g, '$1'))
    if (wanted.every((want, i) => fields[i] === '*' || want.includes(plain[i] ?? '')))
      return plain[4]
  }
  return undefined
}

/** Splits at unescaped colons. */
function splitPgpassLine(line: string): readonly string[] {
  const fields: string[] = []
  for (const [, field = '', separator] of line.matchAll(/((?:\\.|[^:\\])*)(:|$)/g)) {
    fields.push(field)
    if (separator === '') break
  }
  return fields
}
