import type { Dice } from './dice.js'
import type { Script } from './script.js'

/** The minimum that a workload has to track while it writes a plan. */
export interface Telling {
  readonly script: Script
}

/** A counter that provides unique numbers for keys and names. */
export interface Numbering {
  nextNumber: number
}

export function freshNumber(world: Numbering): number {
  world.nextNumber += 1
  return world.nextNumber - 1
}

export function anySession({ script }: Telling, dice: Dice): string {
  return dice.pick(script.sessions).name
}

export function reach({ script }: Telling, ...features: readonly string[]): void {
  for (const feature of features) script.features.add(feature)
}
