import { mapStatements, type Plan } from '../../../../core/plan.js'
import { tokenize } from '../../../../sql/lexer.js'
import type { Search } from '../search.js'

/** A short text that repeats at least 32 times. It has no quote or backslash, so escapes stay whole. */
const RUN = /([^'\\]{1,16}?)\1{31,}/gu

/**
 * Shortens the repetitions that long values consist of: to one, or else to half. All values change in
 * the same way, so equal ones stay equal, and one execution can make every later one cheap.
 */
export async function shortenRepeats(search: Search): Promise<void> {
  await search.repeat((plan) => [
    replaceRuns(plan, () => 1),
    replaceRuns(plan, (count) => Math.ceil(count / 2)),
  ])
}

function replaceRuns(plan: Plan, getCount: (count: number) => number): Plan {
  const shorten = (text: string): string =>
    text.replace(RUN, (run, unit: string) => unit.repeat(getCount(run.length / unit.length)))
  return mapStatements(
    plan,
    (one) =>
      one.postgres === undefined && {
        ...one,
        sql: tokenize(one.sql)
          .map(({ kind, text }) => (kind === 'string' ? shorten(text) : text))
          .join(''),
        params: one.params.map((param) => ({ ...param, text: param.text && shorten(param.text) })),
      },
  )
}
