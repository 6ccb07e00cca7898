import {
  buildAttach,
  buildFileOperation,
  type Dice,
  type FileOperation,
  type Line,
  NEWEST_TYPES,
  printComparison,
  type Round,
  SCRATCH_DATABASE,
  STORAGE_SESSION,
  STORE,
  STORE_ALIAS,
  type Stage,
  type StagedScript,
  type StageName,
  type Statement,
  type Storage,
  sendIn,
  toStatement,
  toStep,
  VOLATILE_ROWS,
} from '../../../src/building-blocks.js'
import { CHECK_FEATURES } from '../walks.js'
import { drawStatisticsReads } from './statistics.js'

const OPERATIONS: readonly FileOperation[] = ['checkpoint', 'reopen', 'wal-replay']

/** Each table takes at least one block. */
const SMALL_BLOCKS = 'BLOCK_SIZE 16384'
const READS_PER_COMPARISON = 4

/** What follows each stage. A WAL replay needs changes that no earlier step has checkpointed. */
export type FileSteps = Readonly<Partial<Record<StageName, FileOperation>>>

export function drawFileStorage(dice: Dice, scripts: readonly StagedScript[]): Storage {
  const steps = {
    fill: dice.pick([undefined, 'checkpoint', ...OPERATIONS] as const),
    first: dice.pick([undefined, undefined, ...OPERATIONS]),
    second: dice.pick(OPERATIONS),
    probe: dice.pick(OPERATIONS),
  }
  const needsLatest = scripts.some(({ parts }) => NEWEST_TYPES.test(parts[0]?.name ?? ''))
  const version = needsLatest || dice.chance(1, 2) ? ["STORAGE_VERSION 'latest'"] : []
  return buildFileStorage(steps, [SMALL_BLOCKS, ...version], dice)
}

/** Keeps the tables in a file that the case attaches, so no step touches the server's own database. */
export function buildFileStorage(
  steps: FileSteps,
  options: readonly string[],
  dice: Dice,
): Storage {
  let database = { alias: STORE_ALIAS, file: STORE_ALIAS, options }
  const use = `USE ${STORE}.main`
  const rounds: Round[] = [
    [...sendToStorage(buildAttach(database)), use, ...sendIn('b', use)],
    ({ stages }) => stages.create.lines,
  ]
  for (const stage of ['fill', 'first', 'second', 'probe'] as const) {
    const operation = steps[stage]
    const compare: Round = ({ stages }) => compareStatistics(stages[stage], dice)
    rounds.push(({ stages }) => stages[stage].lines)
    if (stage === 'second') rounds.push(compare)
    if (!operation) continue
    // The oracle `reopening` compares the scans before and after.
    const scans: readonly Round[] = stage === 'fill' ? [] : [({ stages }) => scan(stages[stage])]
    rounds.push(
      ...scans,
      sendToStorage(...buildFileOperation(operation, database, stage)),
      ...scans,
    )
    if (operation === 'wal-replay') database = { ...database, file: stage }
    if (stage === 'second' || stage === 'probe') rounds.push(compare)
  }
  const parts = Object.entries(steps).flatMap(([stage, operation]) =>
    operation ? { name: `${operation} after ${stage}` } : [],
  )
  return { parts, rounds, features: [SCRATCH_DATABASE, ...CHECK_FEATURES] }
}

function sendToStorage(...all: readonly (string | Statement)[]): readonly Line[] {
  return all.map((one) => ({ ...toStep(one), session: STORAGE_SESSION }))
}

function scan({ table }: Stage): readonly Line[] {
  if (!table) return []
  const read = toStatement(`SELECT * FROM ${STORE}.main.${table.name}`)
  return sendToStorage(table.isVolatile ? { ...read, compare: VOLATILE_ROWS } : read)
}

/** Each query brings its own full scan, so it also finds a bug that the reference shares. */
function compareStatistics({ table }: Stage, dice: Dice): readonly Line[] {
  return table ? [printComparison(drawStatisticsReads(table, READS_PER_COMPARISON, dice))] : []
}
