import { unescape as unescapeUrlPart } from 'node:querystring'
import {
  isSecretParameter,
  listParameterSecrets,
  maskParameter,
} from '../../../core/connection-secrets.js'
import { splitOffUserInfo } from './url-parameters.js'

/**
 * Makes a target printable. Passwords are removed, because PGPASSWORD can supply them. Other secrets
 * become `***`, so that the URL cannot be taken for that of a different database.
 */
export function stripUrlSecrets(text: string): string {
  // A library path may contain an @, as scoped npm packages do.
  if (text.startsWith('duckdb:')) return text
  // Even a mistyped URL may hold a password.
  if (!text.includes('://')) return text.replace(/:\S*@/, '@')
  return mapUrlParameters(text, (name, encoded) => {
    if (/^(?:ssl)?password$/i.test(name)) return undefined
    const value = unescapeUrlPart(encoded)
    const masked = maskParameter(name, value)
    return masked === value ? encoded : encodeURIComponent(masked)
  })
}

/** The secrets of a URL, both decoded and as written. Empty for any other text. */
export function listUrlSecrets(text: string): readonly string[] {
  const found: string[] = []
  mapUrlParameters(text, (name, encoded) => {
    const secrets = listParameterSecrets(name, unescapeUrlPart(encoded))
    if (secrets.length > 0) found.push(encoded, ...secrets)
    return encoded
  })
  return found
}

/** Replaces each encoded value, or removes it for undefined. Unlike the parser, it accepts an invalid URL. */
function mapUrlParameters(
  text: string,
  map: (name: string, encoded: string) => string | undefined,
): string {
  const [, scheme, rest = ''] = /^(.*?:\/\/)(.*)$/s.exec(text) ?? []
  if (scheme === undefined) return text
  const { userInfo, place } = splitOffLogin(rest)
  const [, user = '', password] = /^([^:]*)(?::(.*))?$/s.exec(userInfo) ?? []
  const [, hosts = '', database, query = ''] =
    /^([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/s.exec(place) ?? []
  const shownPassword = password && map('password', password)
  const login = userInfo && `${map('user', user)}${shownPassword ? `:${shownPassword}` : ''}@`
  const path = database === undefined ? '' : `/${map('dbname', database)}`
  const parameters = query.split('&').flatMap((pair) => {
    const [, name, value = ''] = /^([^=]*)=(.*)$/s.exec(pair) ?? []
    if (name === undefined) return pair && (map('', pair) ?? '')
    const mapped = map(unescapeUrlPart(name), value)
    return mapped === undefined ? [] : `${name}=${mapped}`
  })
  const shownQuery = parameters.filter(Boolean).join('&')
  return `${scheme}${login}${hosts}${path}${shownQuery && `?${shownQuery}`}`
}

/** An invalid port, or an `@` in the path, suggests a password with an unescaped `/` or `?`. */
function splitOffLogin(rest: string): ReturnType<typeof splitOffUserInfo> {
  const split = splitOffUserInfo(rest)
  const { place } = split
  const [path = ''] = place.split('?', 1)
  const isCut =
    (/^[^/?[]*:\d*[^\d,/?]/.test(place) && place.includes('@')) ||
    (/^[^/?@]*:/.test(rest) && path.includes('@') && !isSecretParameter('', unescapeUrlPart(path)))
  if (!isCut) return split
  const end = rest.lastIndexOf('@')
  return { userInfo: rest.slice(0, end), place: rest.slice(end + 1) }
}
