import type { Plan, Step } from '../core/plan.js'
import type { Capability, Profile } from '../core/profile.js'
import type { Statement } from '../core/statement.js'
import { readAttach } from '../sql/attach.js'
import { significantTokens } from '../sql/lexer.js'
import { findPlaceholders } from '../sql/placeholders.js'
import { isDml } from '../sql/statement-classes.js'
import { statementKind } from '../sql/statement-kind.js'

export interface RequiredCapability {
  readonly capability: Capability
  readonly stepIndex: number
}

/** Finds the first capability that a plan needs and the subject's profile lacks. */
export function findMissingCapability(
  plan: Plan,
  { capabilities }: Profile,
): RequiredCapability | undefined {
  for (const [stepIndex, step] of plan.steps.entries()) {
    const capability = listStepCapabilities(step, plan).find((one) => !capabilities.has(one))
    if (capability !== undefined) return { capability, stepIndex }
  }
  return undefined
}

function listStepCapabilities(step: Step, { sessions }: Plan): readonly Capability[] {
  const several: Capability[] = sessions.length > 1 ? ['multi-session'] : []
  if (sessions.some(({ tenant }) => tenant)) several.push('second-login')
  if (step.kind === 'cancel') return [...several, 'cancel']
  return step.kind === 'statement'
    ? [...several, ...listStatementCapabilities(step.statement)]
    : several
}

function listStatementCapabilities({
  sql,
  delivery,
  wire,
  copyData,
}: Statement): readonly Capability[] {
  const kinds = new Set(findPlaceholders(sql).map(({ kind }) => kind))
  const asked: readonly (readonly [Capability, boolean])[] = [
    ['attach-file', kinds.has('dir')],
    ['attach-memory', readAttach(sql)?.path === ':memory:'],
    ['ducklake-client', isAttachOfLake(sql)],
    ['schemas', kinds.has('schema') || statementKind(sql) === 'CREATE SCHEMA'],
    ['transactions', statementKind(sql) === 'BEGIN'],
    ['copy-to-stdout', delivery === 'copy'],
    ['copy-binary', delivery === 'copy' && wire?.results === 'binary'],
    ['copy-from-stdin', copyData !== undefined && 'text' in copyData],
    ['copy-from-stdin-binary', copyData !== undefined && 'hex' in copyData],
    ['binary-results', wire?.results === 'binary' || wire?.formats !== undefined],
    ['binary-parameters', wire?.parameters === 'binary'],
    ['portals', wire?.fetchRows !== undefined],
    ['cancel', wire?.cancelAfterMs !== undefined],
    ...listWriteCapabilities(sql),
  ]
  return asked.flatMap(([capability, isAsked]) => (isAsked ? [capability] : []))
}

/** `ATTACH 'ducklake:...'` works only on a side that is itself a DuckLake client. */
function isAttachOfLake(sql: string): boolean {
  return readAttach(sql)?.path.startsWith('ducklake:') ?? false
}

function listWriteCapabilities(sql: string): readonly (readonly [Capability, boolean])[] {
  if (!isDml(statementKind(sql))) return []
  const words = significantTokens(sql).map(({ kind, text }) => (kind === 'word' ? text : '·'))
  const keywords = words.join(' ').toUpperCase()
  return [
    ['returning', / RETURNING /.test(keywords)],
    ['on-conflict', / ON CONFLICT /.test(keywords)],
  ]
}

/** Finds the first secret that a plan uses but the user has not set, and the step that uses it. */
export function findMissingSecret(
  plan: Plan,
  isGiven: (name: string) => boolean,
): { readonly name: string; readonly stepIndex: number } | undefined {
  for (const [stepIndex, step] of plan.steps.entries()) {
    if (step.kind !== 'statement') continue
    const { sql, postgres = '', params } = step.statement
    const texts = [sql, postgres, ...params.map(({ text }) => text ?? '')]
    const name = texts
      .flatMap((text) => findPlaceholders(text))
      .find((one) => one.kind === 'secret' && one.name !== undefined && !isGiven(one.name))?.name
    if (name !== undefined) return { name, stepIndex }
  }
  return undefined
}
