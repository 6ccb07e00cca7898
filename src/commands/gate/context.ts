import type { Config } from '../../config/config.js'
import type { FlagsOf } from '../../config/options/commands.js'
import { COMMANDS } from '../../config/options/commands.js'
import { listFlags, toVariableName } from '../../config/options/flag.js'
import { resolveSetting } from '../../config/options/resolve.js'
import { listTargetFlags, resolveReportsFolder } from '../../config/settings.js'
import { parseSeed } from '../../generate/seed.js'
import { listTargetPasswords } from './shell/secrets.js'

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
  flags: FlagsOf<'gate'>,
  config: Config,
  env: NodeJS.ProcessEnv,
): GateContext {
  const out = resolveReportsFolder(flags)
  const seed = String(resolveSetting('seed', flags, config) ?? 1)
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
function toEnvironmentVariables(flags: Readonly<Record<string, unknown>>): NodeJS.ProcessEnv {
  const entries = listFlags(COMMANDS.run?.flags).flatMap(({ name, hasVariable }) =>
    hasVariable && flags[name] !== undefined ? [[toVariableName(name), flags[name]]] : [],
  )
  return Object.fromEntries(entries)
}
