// npm runs the bin file directly, and the compiler does not keep the executable bit.
import { chmodSync, existsSync, rmSync, symlinkSync } from 'node:fs'

const main = new URL('../dist/src/cli/main.js', import.meta.url)
chmodSync(main, 0o755)

// This link lets `npx --no-install goldeneye` find the command in a checkout. Without it, npx would
// install the checkout as a package and compile it.
const bin = new URL('../node_modules/.bin/', import.meta.url)
if (existsSync(bin)) {
  const command = new URL('goldeneye', bin)
  rmSync(command, { force: true })
  symlinkSync('../../dist/src/cli/main.js', command)
}
