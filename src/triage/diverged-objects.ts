import { compareNodes } from '../compare/state-mismatch.js'
import type { Evidence } from '../core/history.js'
import type { Plan } from '../core/plan.js'
import { listReplicas } from '../core/replicas.js'
import { parseKey } from '../core/state.js'
import type { Oracle } from '../core/verdict.js'
import { normalizeIdentifier } from '../sql/identifiers.js'
import { significantTokens } from '../sql/lexer.js'
import type { CaseDifference } from './case-difference.js'

/**
 * Lists the other objects on which the nodes differ. In a case with volatile values, each may have
 * its own cause, unless a node has no tables at all.
 */
function listOtherObjects({
  evidence,
  mismatch: { code, facts },
}: CaseDifference): ReadonlySet<string> {
  if (code !== 'nodes-diverge' || facts?.detail !== undefined || !evidence.plan.volatileColumns)
    return new Set()
  const keys = compareNodes(evidence).flatMap((difference) => difference.keys)
  return new Set(keys.filter((key) => !parseKey(key).key.endsWith(`:${facts?.name}`)))
}

/** Makes the oracle ignore the other diverged objects, so that reduction keeps the one that was reported. */
export function focusOnDivergedObject(difference: CaseDifference): Oracle {
  const { oracle } = difference
  const others = listOtherObjects(difference)
  if (others.size === 0) return oracle
  const hideOthers = ({ subject }: Evidence): Evidence['subject'] => ({
    ...subject,
    state: listReplicas(subject.state).map((replica) => ({
      ...replica,
      kind: 'state',
      objects: new Map([...replica.objects].filter(([key]) => !others.has(key))),
    })),
  })
  return {
    ...oracle,
    judge: (evidence, profile) =>
      oracle.judge({ ...evidence, subject: hideOthers(evidence) }, profile),
  }
}

/** Returns the plan without the steps that name the reported object, if the nodes differ on others too. */
export function removeDivergedObject(difference: CaseDifference): Plan | undefined {
  if (listOtherObjects(difference).size === 0) return undefined
  const { plan } = difference.evidence
  const name = difference.mismatch.facts?.name?.split('.').at(-1)?.toLowerCase()
  const steps = plan.steps.filter(
    (step) =>
      step.kind !== 'statement' ||
      !significantTokens(step.statement.sql).some(({ text }) => normalizeIdentifier(text) === name),
  )
  return steps.length < plan.steps.length ? { ...plan, steps } : undefined
}
