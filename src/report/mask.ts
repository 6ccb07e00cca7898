import { listFileSecrets } from '../cases/file-secrets.js'
import {
  createLiteralMasker,
  isOrdinaryWord,
  MASK,
  maskPasswords,
  wholeWordPattern,
} from '../core/secret.js'
import { listUrlSecrets } from '../targets/postgres-protocol/settings/url-secrets.js'

import type { RunEvent } from './events.js'

export type Masker = (text: string) => string

/**
 * The context of a password, such as `PASSWORD 'x'` or `password: x`. A password that is an
 * ordinary word is masked only there.
 */
const PASSWORD_CONTEXT = String.raw`(?<=\bpass(?:word|wd|phrase)?\b[\s:='"(]{1,4})`

/** Masks the given secrets, those of all files that were read, and the passwords in URLs and connection strings. */
export function createMasker(secrets: readonly string[]): Masker {
  const given = [...new Set([...secrets, ...listFileSecrets()].filter(Boolean))]
  const forms = given.filter((secret) => !isOrdinaryWord(secret)).flatMap(listSecretEncodings)
  const words = given
    .filter(isOrdinaryWord)
    .map((word) => PASSWORD_CONTEXT + wholeWordPattern(word))
  const maskForms = createLiteralMasker(forms)
  if (words.length === 0) return (text) => maskPasswords(maskForms(text))
  const inPlace = new RegExp(words.join('|'), 'giu')
  return (text) => maskPasswords(maskForms(text).replace(inPlace, MASK))
}

/**
 * Keys whose values goldeneye defines. They are not masked, or a password equal to one would make
 * the log unparsable.
 */
const UNMASKED_KEYS = /^(?:type|kind|role|verdict|status|id|seed)$/

/** Masks every string in a value that will be written as JSON; a bigint becomes decimal text. */
export function maskDeep(value: unknown, mask: Masker): unknown {
  if (typeof value === 'string') return mask(value)
  if (typeof value === 'bigint') return value.toString()
  if (Array.isArray(value)) return value.map((item) => maskDeep(item, mask))
  if (value === null || typeof value !== 'object') return value
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key,
      UNMASKED_KEYS.test(key) && typeof item === 'string' ? item : maskDeep(item, mask),
    ]),
  )
}

/** Masks the secrets of the URLs with which a run was started, if its log has any. */
export function maskUrlSecrets(events: readonly RunEvent[]): readonly RunEvent[] {
  const secrets: string[] = []
  maskDeep(events[0], (text) => {
    secrets.push(...listUrlSecrets(text).filter((one) => !one.includes(MASK)))
    return text
  })
  return secrets.length === 0 ? events : (maskDeep(events, createMasker(secrets)) as RunEvent[])
}

function listSecretEncodings(secret: string): readonly string[] {
  return [
    secret,
    encodeURIComponent(secret),
    secret.replaceAll("'", "''"),
    JSON.stringify(secret).slice(1, -1),
    Buffer.from(secret).toString('hex'),
  ]
}
