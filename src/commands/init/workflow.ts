import { LAUNCHERS, type PackageManager } from '../../core/launcher.js'

const INSTALL_COMMANDS: Readonly<Record<PackageManager, string>> = {
  npm: 'npm ci --allow-git=root',
  pnpm: 'npm install --global pnpm && pnpm install --frozen-lockfile',
}

export interface WorkflowOptions {
  readonly manager: PackageManager
  /** The project's folder relative to the repository root, with forward slashes. Empty for the root. */
  readonly folder: string
  readonly needsPassword: boolean
}

/** Whether a workflow can name the folder. Even inside quotes, GitHub expands `${{ }}` and glob patterns. */
export function isPlainFolder(folder: string): boolean {
  return /^(?![ ])[\p{L}\p{N}_.@ /-]*$/u.test(folder)
}

/** Renders a GitHub Actions workflow that runs `check`. It reads the server from the config file, so it contains no URL. */
export function renderWorkflow({ manager, folder, needsPassword }: WorkflowOptions): string {
  const defaults = `    defaults:
      run:
        working-directory: ${JSON.stringify(folder)}
`
  const password = '          PGPASSWORD: ${{ secrets.PGPASSWORD }}\n'
  return `# Fails if the server in the goldeneye config got worse than the results in corpus/expected/.
name: goldeneye
on: [push, pull_request]
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
${folder && defaults}    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # goldeneye must be a dependency in package.json, from a packed file or from git.
      - run: ${INSTALL_COMMANDS[manager]}
      # Start your server here, unless the runner can already reach it:
      # - run: ./start-server.sh
      - run: ${LAUNCHERS[manager]} check
        env:
          GOLDENEYE_WAIT: 60s
${needsPassword ? password : ''}      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: goldeneye
          path: ${JSON.stringify(`${folder && `${folder}/`}reports/2*`)}
`
}
