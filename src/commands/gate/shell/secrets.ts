import { unescape as unescapeUrlPart } from 'node:querystring'
import { stripVTControlCharacters } from 'node:util'
import type { Config } from '../../../config/config.js'
import { listKeyVariables } from '../../../config/lake-storage.js'
import { listConfiguredLogins } from '../../../config/logins.js'
import { clip } from '../../../core/clip.js'
import { listParameterSecrets } from '../../../core/connection-secrets.js'
import { createLiteralMasker, MASK, replacePasswords } from '../../../core/secret.js'
import { createMasker, type Masker } from '../../../report/mask.js'
import { listUrlSecrets } from '../../../targets/postgres-protocol/settings/url-secrets.js'
import type { ShellCommand } from './definition.js'

const SECRET_NAME = String.raw`GOLDENEYE_SECRET_\w+|\w*(?:PASSWORD|PASSWD|SECRET|TOKEN|_KEY|CREDENTIALS)`
const SECRET_VARIABLE = new RegExp(`^(?:${SECRET_NAME})$`, 'i')
/** Matches `API_TOKEN=value`, but not a reference such as `API_TOKEN="$OTHER"`. */
const SECRET_ASSIGNMENT = new RegExp(
  String.raw`\b(${SECRET_NAME})=(?!"?\$)(?:"([^"]+)"|'([^']+)'|([^\s"';]+))`,
  'g',
)
/** A URL may contain spaces if it is quoted, or is the whole value of a variable. */
const POSTGRES_URL = /(?<=^|["'])postgres(?:ql)?:\/\/[^"'\n]*|postgres(?:ql)?:\/\/[^\s"']*/gi
/** A shorter Base64 text could occur by chance. */
const BASE64_LENGTH_MIN = 8

/** The passwords of all configured targets, including those that the gate does not use. */
export function listTargetPasswords(config: Config, env: NodeJS.ProcessEnv): readonly string[] {
  const logins = Object.values(config.targets).flatMap(listConfiguredLogins)
  const urls = [config.subject, config.reference, ...logins.map(({ url }) => url)]
  const variables = logins.flatMap(({ password }) => password?.env ?? [])
  return [
    ...urls.flatMap((url) => extractPasswords(url ?? '')),
    ...[...variables, ...listKeyVariables(config.lakeStorage)].flatMap((name) => env[name] ?? []),
  ]
}

/** Masks the secrets that a command can see. It removes color codes first, because they could split a secret. */
export function createShellMasker(
  { script, secretNames }: Pick<ShellCommand, 'script' | 'secretNames'>,
  { env, passwords }: { readonly env: NodeJS.ProcessEnv; readonly passwords: readonly string[] },
): Masker {
  const declared = secretNames.flatMap((name) => env[name] ?? [])
  const secrets = [
    ...declared,
    ...passwords,
    ...Object.entries(env).flatMap(([name, value = '']) =>
      SECRET_VARIABLE.test(name) ? value : extractPasswords(value),
    ),
    ...listParameterSecrets('options', env.PGOPTIONS),
    ...listParameterSecrets('dbname', env.PGDATABASE),
    ...extractPasswords(script),
    ...[...script.matchAll(SECRET_ASSIGNMENT)].map(
      (match) => match[2] ?? match[3] ?? match[4] ?? '',
    ),
  ]
  const encoded = secrets
    .map((secret) => Buffer.from(secret).toString('base64'))
    .filter(({ length }) => length >= BASE64_LENGTH_MIN)
  const maskKnown = createMasker(secrets.flatMap(splitIntoLines))
  const maskAlways = createLiteralMasker([...declared.flatMap(splitIntoLines), ...encoded])
  return (text) =>
    maskAlways(maskKnown(stripVTControlCharacters(text))).replace(SECRET_ASSIGNMENT, `$1=${MASK}`)
}

/** Output is masked line by line, so each line of a secret such as a private key is a secret. */
function splitIntoLines(secret: string): readonly string[] {
  return secret
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter(Boolean)
}

function extractPasswords(text: string): readonly string[] {
  const found = (text.match(POSTGRES_URL) ?? []).flatMap(listUrlSecrets)
  replacePasswords(text, (_, password) => {
    found.push(password, unescapeUrlPart(password))
    return MASK
  })
  return found.filter((password) => !password.startsWith('$'))
}

/** Masking reads this far past the cut, so that it recognizes a secret that spans the cut. */
export const MASK_LOOKAHEAD = 4_000

/** Masks and truncates a text of any size, without exposing the start of a secret at the cut. */
export function maskAndClip(text: string, lengthMax: number, mask: Masker): string {
  const limit = lengthMax + MASK_LOOKAHEAD
  if (text.length < limit) return clip(mask(text), lengthMax)
  return clip(`${mask(text.slice(0, limit)).slice(0, -MASK_LOOKAHEAD)}…`, lengthMax)
}
