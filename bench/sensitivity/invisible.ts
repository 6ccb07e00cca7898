import type { BenchCase } from './cases.js'
import { type Effect, listDifferences, type Observation, printCell } from './effects.js'
import { type PlainRun, runPlain } from './plain-duckdb.js'
import type { Sabotage } from './sabotage.js'

const HOUR_MICROS = 3_600_000_000n

interface Sabotaged {
  readonly target: BenchCase
  readonly sabotage: Sabotage
  readonly hasBugs: boolean
}

/**
 * Says why no correct comparison with a reference could see a sabotage, or returns undefined if one could. Only plain
 * DuckDB decides that, so none of goldeneye's gaps can excuse a miss.
 */
export async function explainInvisible({
  target,
  sabotage,
  hasBugs,
}: Sabotaged): Promise<string | undefined> {
  if (!['wrong cell', 'lost write', 'write applied twice'].includes(sabotage.kind)) return undefined
  const honest = await runPlain(target, { hasBugs })
  const wrong = await runPlain(target, { hasBugs, sabotage })
  const others = {
    healthy: await runPlain(target, { hasBugs: false }),
    later: await runPlain(target, { hasBugs, varies: 'clock' }),
    reseeded: await runPlain(target, { hasBugs, varies: 'seed' }),
  }
  const reasons = listDifferences(honest.visible, wrong.visible).map((effect) =>
    explainEffect(effect, { honest, wrong, ...others }),
  )
  return reasons.includes(undefined) ? undefined : [...new Set(reasons)].join('; ') || undefined
}

type Runs = Readonly<Record<'honest' | 'wrong' | 'healthy' | 'later' | 'reseeded', PlainRun>>

function explainEffect({ key = '', columns }: Effect, runs: Runs): string | undefined {
  const [honest, wrong, healthy] = [runs.honest, runs.wrong, runs.healthy].map(({ visible }) =>
    visible.get(key),
  )
  if (!honest || !wrong) return undefined
  if (wrong.shape === healthy?.shape && wrong.rows === healthy.rows)
    return "it undoes a recorded bug, so the result is the reference's"
  const [clocks = [], random = []] = [runs.later, runs.reseeded].map(({ visible }) =>
    honest.columns.flatMap(({ name, values }, at) =>
      values === visible.get(key)?.columns[at]?.values ? [] : name,
    ),
  )
  const summarize = (one: Observation) => summarizeFixedParts(one, { clocks, random })
  if (!columns || summarize(honest) !== summarize(wrong)) return undefined
  const kind = columns.some((name) => random.includes(name)) ? 'random' : 'clock'
  return `it replaces a ${kind} value of ${columns.join(', ')} with another that the server could have without a sabotage`
}

/** What may not vary: the other columns, the NULLs, a text's length, a clock's hour, and how many random values are distinct. */
function summarizeFixedParts(
  { cells, columns }: Observation,
  { clocks, random }: Readonly<Record<'clocks' | 'random', readonly string[]>>,
): string {
  const isVarying = (at: number) => [...clocks, ...random].includes(columns[at]?.name ?? '')
  const mask = (cell: unknown) => {
    const { micros } = (cell ?? {}) as { readonly micros?: bigint }
    if (micros !== undefined) return (micros + HOUR_MICROS / 2n) / HOUR_MICROS
    return typeof cell === 'string' ? cell.length : cell !== null
  }
  const rows = cells.map((row) =>
    printCell(row.map((cell, at) => (isVarying(at) ? mask(cell) : cell))),
  )
  const distinct = columns.map(
    ({ name }, at) => random.includes(name) && new Set(cells.map((row) => printCell(row[at]))).size,
  )
  return JSON.stringify([rows.toSorted(), distinct])
}
