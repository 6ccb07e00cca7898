// npm runs this when it installs the package. `npx --no-install goldeneye` in a checkout may also
// trigger an install. In that case, reuse the existing build so that the command starts quickly.
import { execSync } from 'node:child_process'
import { existsSync } from 'node:fs'

const isCompiled = existsSync(new URL('../dist/src/cli/main.js', import.meta.url))
if (process.env.npm_command !== 'exec' || !isCompiled)
  execSync('npm run build', { stdio: 'inherit' })
