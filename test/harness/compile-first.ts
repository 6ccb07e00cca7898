import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

/** Builds dist/ if a source has changed, because goldeneye's child processes run the compiled code. */
export function setup(): void {
  const script = fileURLToPath(new URL('../../scripts/bundle.mjs', import.meta.url))
  execFileSync(process.execPath, [script, '--if-older'], { stdio: 'inherit' })
}
