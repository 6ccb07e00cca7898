import type { Evidence, History } from '../../model/history.js'
import type { StateReport } from '../../model/state.js'
import { buildNamedCheck, type NamedCheck } from './check-result.js'

/** Checks each object of the final state, on every node. */
export function checkState({ reference, subject, unrepeated }: Evidence): NamedCheck[] {
  const [expected] = readReports(reference)
  const nodes = readReports(subject)
  if (!expected || nodes.length === 0) return []
  const isDeterministic = (key: string): boolean => !unrepeated?.objects.includes(key)
  const objects = [...expected.objects].filter(([key]) => isDeterministic(key))
  const keys = new Set(nodes.flatMap((node) => [...node.objects.keys()]))
  const extra = [...keys].filter((key) => !expected.objects.has(key) && isDeterministic(key))
  return [
    ...objects.map(([key, digest]) => {
      const wrong = nodes.find((node) => node.objects.get(key) !== digest)
      return buildNamedCheck(formatObjectCheck(key), !wrong, {
        kind: 'state',
        title: `Wrong final state of ${key}`,
        expected: digest,
        actual: wrong?.objects.get(key) ?? 'no such object',
      })
    }),
    buildNamedCheck('no-extra-objects', extra.length === 0, {
      kind: 'state',
      title: 'Unexpected objects in the final state',
      expected: 'none',
      actual: extra.sort().join(', '),
    }),
  ]
}

/** Escapes every character that could separate words in an expectation file. */
export function formatObjectCheck(key: string): string {
  return `object:${escapeWord(key)}`
}

export function escapeWord(text: string): string {
  return text.replaceAll(/[^\w:.${}"-]/gu, (char) =>
    Buffer.from(char).toString('hex').replaceAll(/../g, '%$&'),
  )
}

/** Empty unless every node reported its state. */
function readReports({ state }: History): readonly StateReport[] {
  const reports = state.filter((report) => report.kind === 'state')
  return reports.length === state.length ? reports : []
}
