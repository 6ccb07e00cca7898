import type { InputStatus } from '../../core/input.js'
import { sumBy } from '../case-tables.js'
import { formatCount, pluralize } from '../numbers.js'
import type { InputAccount, InputFailure, InputGroup } from './input-event.js'

export type InputSummary = ReturnType<typeof summarizeInput>

/** Adds up the accounts of all replayed inputs. */
export function summarizeInput(accounts: readonly InputAccount[]) {
  const groups = mergeGroups(accounts.flatMap(({ groups }) => groups))
  const translated = mergeGroups(accounts.flatMap(({ translated = [] }) => translated))
  const contradictions = accounts.flatMap(({ contradictions = [] }) => contradictions)
  const countOf = (status: InputStatus) =>
    sumBy(groups, (group) =>
      group.unit === 'statement' && group.status === status ? group.count : 0,
    )
  return {
    statements: sumBy(accounts, ({ found }) => found),
    compared: countOf('compared'),
    transactionControl: sumBy(accounts, ({ transactionControl = 0 }) => transactionControl),
    failedAsExpected: countOf('failed-as-expected'),
    failedOnBoth: countOf('failed'),
    skipped: countOf('skipped'),
    firstFailures: accounts.flatMap(({ firstFailure }) => firstFailure ?? []),
    gaps: accounts.flatMap(({ gaps = [] }) => gaps),
    groups,
    ...(translated.length > 0 && { translated }),
    ...(contradictions.length > 0 && { contradictions }),
  }
}

function mergeGroups(all: readonly InputGroup[]): InputGroup[] {
  const alike = Map.groupBy(all, ({ status, unit, reason }) => `${status} ${unit} ${reason}`)
  return [...alike.values()].map((same) => ({
    ...(same[0] as InputGroup),
    count: sumBy(same, ({ count }) => count),
    places: same.flatMap(({ places }) => places),
  }))
}

/** Example: `5 statements: 3 compared, 1 failed on both sides, 1 skipped`. */
export function formatInputTotals(input: InputSummary, onBothSides: string): string {
  const others = [
    [input.failedAsExpected, 'failed as expected'],
    [input.failedOnBoth, `failed${onBothSides}`],
    [input.skipped, 'skipped'],
  ] as const
  const parts = others.flatMap(([count, label]) =>
    count > 0 ? `, ${formatCount(count)} ${label}` : [],
  )
  return `${pluralize(input.statements, 'statement')}: ${formatCount(input.compared)} compared${parts.join('')}`
}

export function formatFailure({ file, line, sql, error }: InputFailure): string {
  return `${file}:${line}: ${error}${sql && ` (${sql})`}`
}

/** One line for each reason, such as `2 statements, is part of a down migration (a.sql:7, 8)`. */
export function formatGroups(
  { groups }: Pick<InputSummary, 'groups'>,
  status: InputStatus,
  placesMax: number,
): readonly string[] {
  return groups
    .filter((group) => group.status === status)
    .sort((a, b) => Number(b.unit === 'file') - Number(a.unit === 'file') || b.count - a.count)
    .map(({ count, unit, reason, places }) => {
      const shown = places
        .flatMap(({ file, lines: [first, ...rest] }) => [
          first === undefined ? file : `${file}:${first}`,
          ...rest,
        ])
        .slice(0, placesMax)
      const where =
        shown.length === 0 ? '' : ` (${shown.join(', ')}${count > shown.length ? ', ...' : ''})`
      return `${pluralize(count, unit)}${reason && `, ${reason}`}${where}`
    })
}
