import type { Assertion } from '../core/assertion.js'
import type { Evidence } from '../core/history.js'
import { listReplicas } from '../core/replicas.js'
import { parseKey, VARYING_KEY } from '../core/state.js'
import type { Mismatch } from '../core/verdict.js'
import {
  buildStateMismatch,
  compareNodes,
  compareWithReference,
  type StateDifference,
} from './state-mismatch.js'
import { compareColumns } from './table-columns.js'
import { VARYING_ASPECT } from './varying/results.js'

/**
 * One assertion for each object of the reference's final state, and one for objects that only the subject has.
 * A table with varying columns has a `stable` assertion for its other columns instead.
 */
export function assertState(evidence: Evidence): Assertion<Mismatch>[] {
  const reference = { ...evidence.reference, asAnswered: undefined }
  const difference = compareWithReference({ ...evidence, reference })
  if (!difference) return []
  const { left, right, keys, excused, varying = [] } = difference
  const build = (key: string): Mismatch => buildStateMismatch({ ...difference, keys: [key] })
  const isFinal = (key: string): boolean => parseKey(key).point === undefined
  // The reads of single tables are listed only if they fail, so that a suite does not depend on their points.
  const isWhole = (key: string): boolean =>
    [undefined, ...(evidence.subject.statePoints ?? [])].includes(parseKey(key).point)
  const compared = [
    ...new Set([
      ...[...left.objects.keys()].filter(isWhole),
      ...keys.filter((key) => !isFinal(key)),
    ]),
  ]
    .filter((key) => !key.startsWith(VARYING_KEY))
    .filter((key) => excused?.has(key) || !evidence.unrepeated?.objects.includes(key))
  const extra = keys.filter((key) => isFinal(key) && !left.objects.has(key)).sort()
  return [
    ...compared.map((key) => {
      const names = excused?.get(key)
      const name = `${names ? 'stable' : 'object'}:${key}`
      if (!keys.includes(key)) return { name, failures: [] }
      const { parts, shapes = [], columns } = compareColumns(key, [left, right], names) ?? {}
      const observed = names && parts ? [...parts].join() : right.objects.get(key)
      return {
        name,
        failures: [build(key)],
        observed: observed ?? 'no such object',
        parts: parts && new Map([...parts, ...shapes]),
        columns,
      }
    }),
    ...varying.map(({ key, violations, observed }) => ({
      name: key.replace(VARYING_KEY, `${VARYING_ASPECT}:`),
      failures: violations.length > 0 ? [build(key)] : [],
      observed,
    })),
    { name: 'no-extra-objects', failures: extra.map(build), observed: extra.join(', ') },
    ...assertAnswers(evidence, keys),
  ]
}

/** The start of the name of an assertion that a table has what the subject's answers promised. */
const AS_ANSWERED = 'other:as-answered:'

/** An object may be the same as on the reference only because a write that failed has taken effect. */
function assertAnswers(evidence: Evidence, failed: readonly string[]): Assertion<Mismatch>[] {
  const difference = evidence.reference.asAnswered && compareWithReference(evidence)
  if (!difference) return []
  return difference.keys
    .filter((key) => !failed.includes(key))
    .map((key) => ({
      name: `${AS_ANSWERED}${key}`,
      failures: [buildStateMismatch({ ...difference, keys: [key] })],
    }))
}

/** One failed assertion for each object on which two nodes differ. Which node is the leader does not affect `observed`. */
export function assertNodes(evidence: Evidence): Assertion<Mismatch>[] {
  const replicas = listReplicas(evidence.subject.state)
  return compareNodes(evidence).flatMap((difference) =>
    difference.keys.map((key) => ({
      name: `nodes:${key}`,
      failures: [buildStateMismatch({ ...difference, keys: [key] })],
      parts: listDifferingParts(key, difference),
      observed: JSON.stringify(
        [...new Set(replicas.map(({ objects }) => objects.get(key)))].sort(),
      ),
    })),
  )
}

/** The parts have no hashes, because those would depend on the order of the nodes. */
function listDifferingParts(key: string, { left, right }: StateDifference) {
  const parts = compareColumns(key, [left, right])?.parts
  return parts && new Map([...parts.keys()].map((part) => [part, '']))
}
