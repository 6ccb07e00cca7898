import { UsageError } from '../../../core/errors.js'
import {
  type ConnectionParameter,
  type ConnectionParameters,
  isParameter,
  parseParameterName,
} from './parameters.js'

const EXAMPLE = 'postgres://user@host:5432/database'

/**
 * Parses `postgres://user:password@h1:1,h2:2/db?name=value`. Query parameters override the other
 * parts. A UsageError never shows a password.
 */
export function parseUrlParameters(url: string): ConnectionParameters {
  const [, rest] = /^postgres(?:ql)?:\/\/(.*)$/is.exec(url) ?? []
  if (rest === undefined) return throwInvalidUrl('This is not a PostgreSQL URL.')
  const { userInfo, place } = splitOffUserInfo(rest)
  const parts = /^([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/s.exec(place)
  const [, hosts = '', database = '', query = ''] = parts ?? []
  const [, user = '', password = ''] = /^([^:]*):?(.*)$/s.exec(userInfo) ?? []
  const before: readonly (readonly [ConnectionParameter, string])[] = [
    ['user', decodePercentEncoding(user)],
    ['password', decodePercentEncoding(password)],
    ...parseHostsAndPorts(hosts),
    ['dbname', decodePercentEncoding(database)],
  ]
  return new Map([...before.filter(([, value]) => value !== ''), ...parseQueryString(query)])
}

/**
 * Splits off user and password at the last `@`, ignoring any `@` in a query value such as
 * `h?user=me@corp.example`.
 */
export function splitOffUserInfo(rest: string): {
  readonly userInfo: string
  readonly place: string
} {
  const first = [...rest.matchAll(/\?(\w+)=/g)].find(([, name = '']) => isParameter(name))
  const [, userInfo] = /^([^/]*)@/.exec(rest.slice(0, first?.index)) ?? []
  if (userInfo === undefined) return { userInfo: '', place: rest }
  return { userInfo, place: rest.slice(userInfo.length + 1) }
}

/** Returns hosts and ports as two lists. With several hosts, an omitted port is 5432 regardless of PGPORT. */
function parseHostsAndPorts(text: string): readonly (readonly [ConnectionParameter, string])[] {
  const read = text.split(',').map((one) => {
    const parts = /^(?:\[([0-9a-fA-F:.%]+)\]|([^:[\]]*))(?::([^:]*))?$/.exec(one)
    if (!parts) return throwInvalidUrl('The URL has an invalid host.')
    const [, address, name = '', port = ''] = parts
    if (!/^\d*$/.test(port))
      return throwInvalidUrl('The port in the URL must be a number from 1 to 65535.')
    return { host: decodePercentEncoding(address ?? name), port }
  })
  return [
    ['host', read.map(({ host }) => host).join(',')],
    ['port', read.map(({ port }) => port).join(',')],
  ]
}

function parseQueryString(query: string): readonly (readonly [ConnectionParameter, string])[] {
  let before = ''
  return query.split('&').flatMap((text) => {
    if (text === '') return []
    const [, encoded, value = ''] = /^([^=]*)=(.*)$/s.exec(text) ?? []
    if (encoded === undefined)
      return throwInvalidUrl(
        'The URL has a parameter without a value.',
        'For example: ?sslmode=require.',
      )
    const name = decodePercentEncoding(encoded)
    // JDBC's spelling.
    if (name === 'ssl' && value === 'true') return [['sslmode', 'require'] as const]
    const mayBePassword = before.endsWith('password') || query.includes('@')
    if (mayBePassword && !isParameter(name))
      return throwInvalidUrl(
        'The URL has a parameter that may be part of an unescaped password.',
        'Write / as %2F, ? as %3F, & as %26 and @ as %40.',
      )
    before = name
    return [[parseParameterName(name, 'The URL'), decodePercentEncoding(value)] as const]
  })
}

function decodePercentEncoding(text: string): string {
  try {
    const decoded = decodeURIComponent(text)
    if (!decoded.includes('\0')) return decoded
  } catch {
    // An invalid encoding gets the same advice as a NUL.
  }
  return throwInvalidUrl('The URL has invalid percent-encoding.', 'Write % as %25.')
}

function throwInvalidUrl(message: string, hint = `For example: ${EXAMPLE}.`): never {
  throw new UsageError(message, hint)
}
