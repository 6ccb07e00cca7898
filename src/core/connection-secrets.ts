import { unescape as unescapeUrlPart } from 'node:querystring'
import { MASK } from './secret.js'

const SECRET_NAME = /password|secret|token|^scram_/i
/** The `=` of a credential inside a different parameter, such as the database name `md:db?token=...`. */
const CREDENTIAL = /=(?<=(?:token|secret|password|pwd|key)\w*\s*=)/i
/** Servers take access tokens in `options` under any name, so only these settings are not secret. */
const ORDINARY_SETTING =
  /^(?:-c|--)?(?:search.path|timezone|datestyle|intervalstyle|role|application.name|extra.float.digits|synchronous.commit|client.(?:encoding|min.messages)|default.transaction.[\w-]+|[\w-]+.(?:timeout|mem))=/i
/** A switch or a count, which is too common to be masked by value. */
const PLAIN_VALUE = /^(?:on|off|true|false|\d{0,3})$/i
/** PostgreSQL cuts a name to this length before it echoes it. */
const NAME_LENGTH_MAX = 63

/** The one rule for whether a parameter of a URL, service file or startup message holds a secret. */
export function isSecretParameter(name: string, value: string): boolean {
  if (SECRET_NAME.test(name) || CREDENTIAL.test(value)) return true
  return name === 'options' && listUnusualOptions(value).length > 0
}

/** Masks a parameter for display. The text before a credential stays, as in `md:db?token=***`. */
export function maskParameter(name: string, value: string): string {
  if (!isSecretParameter(name, value)) return value
  if (name === 'options' || SECRET_NAME.test(name)) return MASK
  return value.slice(0, value.search(CREDENTIAL) + 1) + MASK
}

/** The texts to mask for a parameter: its value, and the parts of it that a server may echo. */
export function listParameterSecrets(name: string, value: string | undefined): readonly string[] {
  if (!value || !isSecretParameter(name, value)) return []
  if (SECRET_NAME.test(name)) return [value]
  const texts = name === 'options' ? [value] : [value, value.slice(0, NAME_LENGTH_MAX)]
  const parts = [
    ...texts.flatMap(listCredentials),
    ...(name === 'options' ? listUnusualOptions(value) : []).map((word) =>
      word.slice(word.indexOf('=') + 1),
    ),
  ].filter((part) => !PLAIN_VALUE.test(part))
  return [...new Set([value, ...parts, ...parts.map((part) => unescapeUrlPart(part))])]
}

function listCredentials(text: string): readonly string[] {
  return text.split(/[&;]/).flatMap((part) => {
    const [, ...values] = part.split(CREDENTIAL)
    return values.map((value) => /[^\s'"]+/.exec(value)?.[0] ?? '')
  })
}

/** Splits `options` as PostgreSQL does: at spaces that no backslash escapes. */
function listUnusualOptions(options: string): readonly string[] {
  return options
    .split(/(?<!\\)\s+/)
    .map((word) => word.replaceAll(/\\(.)/gs, '$1'))
    .filter((word) => word !== '' && word !== '-c' && !ORDINARY_SETTING.test(word))
}
