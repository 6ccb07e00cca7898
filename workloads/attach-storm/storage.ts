import {
  type Dice,
  drawStorageSteps,
  freshNumber,
  reach,
  STORAGE_SESSION,
} from '../../src/building-blocks.js'
import { areAllSessionsIdle } from '../plan-state.js'
import { type AttachPlanState, addStatement } from './world.js'

/** Limits the reads, so that the storage steps fit into the plan's step budget. */
const TABLES_READ_MAX = 2

/** Checkpoints, reopens or exports an attached file, which other sessions may have as their default database. */
export function exerciseStorage(world: AttachPlanState, dice: Dice, reservedSteps: number): void {
  if (!world.context.supports('multi-session')) return
  const writable = [...world.attached.values()].filter(({ file, readOnly }) => file && !readOnly)
  if (writable.length === 0 || !areAllSessionsIdle(world)) return
  const database = dice.pick(writable)
  const { alias, file = '', tables } = database
  const stored = { alias, file, options: [], tables: tables.slice(-TABLES_READ_MAX) }
  const steps = drawStorageSteps(stored, freshNumber(world), dice)
  if (world.script.steps.length + steps.statements.length + reservedSteps > world.context.maxSteps)
    return
  for (const one of steps.statements) addStatement(world, STORAGE_SESSION, one)
  for (const feature of steps.features) reach(world, feature)
  if (steps.file === file) return
  world.files.set(file, [...tables])
  world.attached.set(alias, { ...database, file: steps.file })
}
