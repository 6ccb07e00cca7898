import type { Step } from '../core/plan.js'
import { isOrdinaryWord } from '../core/secret.js'
import type { Parameter, Statement } from '../core/statement.js'
import { tokenize } from '../sql/lexer.js'
import { formatPlaceholder } from '../sql/placeholders.js'
import { replaceSecrets, type WrittenSecret } from '../sql/secrets.js'

export type Environment = Readonly<Record<string, string | undefined>>

export function getSecretVariableName(name: string): string {
  return `GOLDENEYE_SECRET_${name.toUpperCase()}`
}

export function formatMissingSecretHint(name: string): string {
  return `export ${getSecretVariableName(name)}=... with its value, or remove the statements that use it`
}

/** The secrets found in input files, by placeholder name. They are kept only in this process. */
const fileSecrets = new Map<string, string>()

export function getFileSecret(name: string): string | undefined {
  return fileSecrets.get(name)
}

export function listFileSecrets(): readonly string[] {
  return [...fileSecrets.values()]
}

/** Replaces every occurrence of a secret with a placeholder such as `${secret:password}`. */
export function redactFileSecrets(
  steps: readonly Step[],
  environment: Environment = {},
): readonly Step[] {
  const found = steps.map((step) =>
    mapStepTexts(step, (sql) => redactSqlSecrets(sql, environment), keepText),
  )
  if (fileSecrets.size === 0) return found
  return found.map((step) =>
    mapStepTexts(step, (sql) => mapStringLiterals(sql, redactSecretValues), redactSecretValues),
  )
}

/** Whether a non-SQL text repeats a secret of a file that was read. */
export function hasFileSecret(text: string): boolean {
  return redactSecretValues(text) !== text
}

/** Replaces the secrets of all files in a non-SQL text, except those that look like ordinary words. */
function redactSecretValues(text: string): string {
  return [...fileSecrets]
    .filter(([, value]) => !isOrdinaryWord(value))
    .reduce((left, [name, value]) => left.replaceAll(value, formatSecretPlaceholder(name)), text)
}

/** Matches a single INSERT. It is not scanned, because its values are not secrets and may be numerous. */
const ONE_INSERT = /^\s*insert\b(?![\s\S]*;\s*\S)/i

/** Replaces the secrets in one SQL text. They are detected by syntax alone, not by known values. */
export function redactSqlSecrets(sql: string, environment: Environment = {}): string {
  if (ONE_INSERT.test(sql)) return sql
  return replaceSecrets(sql, (secret) => {
    const { text, quotes, isData } = secret
    if (isData) return text
    return `${quotes[0]}${formatSecretPlaceholder(registerSecret(secret, environment))}${quotes[1]}`
  })
}

function formatSecretPlaceholder(name: string): string {
  return formatPlaceholder({ kind: 'secret', name })
}

/**
 * Registers a secret under a name that no other secret in a file or the environment uses:
 * `password`, `password_2`, ...
 */
function registerSecret({ option, text }: WrittenSecret, environment: Environment): string {
  const known = [...fileSecrets].find(([, value]) => value === text)
  if (known) return known[0]
  const stem = /[a-z][a-z0-9_]*/.exec(option.toLowerCase().replaceAll('-', '_'))?.[0] ?? 'secret'
  for (let count = 1; ; count += 1) {
    const name = count === 1 ? stem : `${stem}_${count}`
    if (fileSecrets.has(name) || (environment[getSecretVariableName(name)] ?? text) !== text)
      continue
    fileSecrets.set(name, text)
    return name
  }
}

function keepText(text: string): string {
  return text
}

/** Maps the SQL texts and parameter values of a statement step. Other steps are returned unchanged. */
export function mapStepTexts(
  step: Step,
  ofSql: (sql: string) => string,
  ofValue: (text: string) => string,
): Step {
  if (step.kind !== 'statement') return step
  const { sql, postgres, params } = step.statement
  const ofParameter = (one: Parameter) =>
    one.text === null ? one : { ...one, text: ofValue(one.text) }
  const statement: Statement = {
    ...step.statement,
    sql: ofSql(sql),
    ...(postgres !== undefined && { postgres: ofSql(postgres) }),
    params: ofValue === keepText ? params : params.map(ofParameter),
  }
  return { ...step, statement }
}

/** Maps only string literals and comments, so that identifiers stay valid. */
function mapStringLiterals(sql: string, change: (text: string) => string): string {
  if (change(sql) === sql) return sql
  return tokenize(sql)
    .map(({ kind, text }) =>
      kind === 'string' || kind === 'comment' || kind === 'unterminated' ? change(text) : text,
    )
    .join('')
}
