import type { ConfigFile } from '../config/config.js'

/** Gives `goldeneye.config.ts` its types. */
export function defineConfig(config: ConfigFile): ConfigFile {
  return config
}
