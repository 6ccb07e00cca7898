import type { Config } from './config.js'

/** A place in the config file that can hold or name a secret. */
export interface ConfiguredLogin {
  readonly url?: string
  readonly password?: { readonly env: string }
}

/** Lists a target's logins, the main one first. Connecting and masking both use this list. */
export function listConfiguredLogins(
  target: Config['targets'][string],
): readonly ConfiguredLogin[] {
  if (target.kind === 'pg') return target.secondLogin ? [target, target.secondLogin] : [target]
  return 'password' in target ? [target] : []
}
