import {
  type Combination,
  type Line,
  type StagedScript,
  type StoredTable,
  toStep,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { listVolatileValues } from '../list/input-combinations.js'
import { listObjects } from '../list/objects.js'

/** A catalog object is used again after the storage step. Its combination ends with that statement. */
export function listStoredObjects(): readonly StagedScript[] {
  return listObjects().combinations.flatMap((one) => stage(one, (lines) => lines.slice(-1)))
}

const VOLATILE_TABLE: StoredTable = {
  name: 't#',
  columns: [{ name: 'k', bounds: ['1', '2'] }],
  isVolatile: true,
}

/** A WAL replay must restore a clock or random value, and not compute it again. */
export function listStoredVolatileValues(subject: WorkloadContext): readonly StagedScript[] {
  return listVolatileValues(subject).combinations.flatMap((one) =>
    stage(one, () => ['INSERT INTO t# (k) VALUES (3)'], VOLATILE_TABLE),
  )
}

/** Returns nothing for a combination that needs another session, or a table that it shares. */
function stage(
  { parts, write }: Combination,
  probe: (lines: readonly Line[]) => readonly Line[],
  table?: StoredTable,
): readonly StagedScript[] {
  const { lines } = write(0) ?? {}
  if (!lines?.every(isSelfContained)) return []
  const before = { lines: [] }
  const stages = {
    create: before,
    fill: before,
    first: before,
    second: { lines, table },
    probe: { lines: probe(lines), table },
  }
  return [{ parts, stages }]
}

function isSelfContained(line: Line): boolean {
  const step = toStep(line)
  return step.kind === 'statement' && step.session === 'a' && !/\bt_\w/.test(step.statement.sql)
}
