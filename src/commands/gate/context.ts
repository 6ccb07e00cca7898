import type { Config } from '../../config/config.js'
import {
  listTargetFlags,
  resolveReportsFolder,
  resolveSetting,
  type TargetFlags,
} from '../../config/settings.js'
import { parseSeed } from '../../generate/seed.js'
import { listTargetPasswords } from './shell/secrets.js'

export interface GateFlags extends TargetFlags {
  readonly seed?: string
}

export interface GateListener {
  readonly onCommand: (group: string, commandLine: string) => void
  readonly onOutput: (text: string | Buffer) => void
}

/** What all commands of a gate share. */
export interface GateContext {
  readonly out: string
  readonly seed: string
  /** The target and seed flags, as alternating flags and values. */
  readonly inheritedArgs: readonly string[]
  readonly env: NodeJS.ProcessEnv
  readonly passwords: readonly string[]
}

/** Throws UsageError for an invalid seed, so that it is rejected before anything runs. */
export function buildGateContext(
  flags: GateFlags,
  config: Config,
  env: NodeJS.ProcessEnv,
): GateContext {
  const out = resolveReportsFolder(flags)
  const seed = resolveSetting(flags.seed, 'seed', config.seed) ?? '1'
  parseSeed(seed)
  return {
    out,
    seed,
    inheritedArgs: [...listTargetFlags(flags, config), '--seed', seed],
    env: { ...env, ...toEnvironmentVariables({ ...flags, out, seed }) },
    passwords: listTargetPasswords(config, env),
  }
}

/**
 * Passes the gate's flags as environment variables, so that a command's own flags win and passwords
 * stay out of its arguments.
 */
function toEnvironmentVariables(flags: GateFlags): NodeJS.ProcessEnv {
  const { subject, reference, profile, config, wait, serverLog, out, seed } = flags
  const given = { subject, reference, profile, config, wait, server_log: serverLog, out, seed }
  const entries = Object.entries(given).filter(([, value]) => value !== undefined)
  return Object.fromEntries(
    entries.map(([name, value]) => [`GOLDENEYE_${name.toUpperCase()}`, value]),
  )
}
