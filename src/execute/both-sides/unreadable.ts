import type { Evidence } from '../../core/history.js'

/**
 * Explains why a case tests nothing: each of its statements is a parser error on the reference or
 * is not sent. Otherwise returns undefined.
 */
export function explainUnparsableCase({
  reference,
}: Pick<Evidence, 'reference'>): string | undefined {
  const answers = reference.records.flatMap(({ outcomes }) => outcomes)
  const errors = answers.flatMap((one) =>
    one.kind === 'error' && /^(?:parser|not-sent)$/.test(one.errorClass) ? [one.message] : [],
  )
  const [first] = errors
  if (first === undefined || errors.length < answers.length) return undefined
  return `none of its statements is executed: ${first.split('\n', 1)[0]}`
}
