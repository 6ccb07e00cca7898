import {
  generateProbeValues,
  listUnprobedTypes,
  PROBED_TYPES,
  type ProbedType,
} from '../../../workloads/smoke/values/types.js'
import { TargetLost } from '../../core/errors.js'
import { diceOf } from '../../generate/dice.js'
import { deriveSeed } from '../../generate/seed.js'
import { type MatrixSessions, probeRow } from './matrix-row.js'
import type { MatrixReport, MatrixRow } from './report.js'

export interface MatrixOptions {
  readonly seed: bigint
  readonly values: number
  readonly date: string
  readonly types?: readonly ProbedType[]
  readonly onRow?: (row: MatrixRow, done: number, of: number) => void
  readonly signal?: AbortSignal
}

/** Tests every type with every transfer method. The same seed gives the same values. */
export async function probeMatrix(
  sides: MatrixSessions,
  { seed, values, date, types = PROBED_TYPES, onRow, signal }: MatrixOptions,
): Promise<MatrixReport> {
  const rows: MatrixRow[] = []
  let ended: string | undefined
  try {
    for (const probed of types) {
      if (signal?.aborted) break
      const dice = diceOf(Number(BigInt.asIntN(32, deriveSeed(seed, probed.type.name))))
      const row = await probeRow(probed, generateProbeValues(probed, values, dice), sides, signal)
      rows.push(row)
      onRow?.(row, rows.length, types.length)
    }
  } catch (error) {
    if (!(error instanceof TargetLost)) throw error
    const type = types[rows.length]?.type.name
    ended = `at ${type}, type ${rows.length + 1} of ${types.length}, ${error.message}`
  }
  const { name, version, profile } = sides.subject.target.facts
  const catalog = await sides.reference.ask(
    "SELECT DISTINCT logical_type FROM duckdb_types() WHERE database_name = 'system' ORDER BY ALL",
  )
  const known = catalog.kind === 'rows' ? catalog.rows.map(([type]) => type ?? '') : []
  return {
    goldeneye: 'type matrix 1',
    endpoint: { name, version, profile },
    reference: sides.reference.target.facts.version,
    date,
    seed: seed.toString(),
    valuesPerType: values,
    rows,
    unprobed: listUnprobedTypes(known),
    ended: ended ?? (signal?.aborted ? 'it was interrupted' : undefined),
  }
}
