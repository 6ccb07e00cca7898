import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { buildConfigJsonSchema } from '../../config/config.js'
import { findNearestConfigFile } from '../../config/find-config.js'
import { createFileIfAbsent } from '../../core/files/write-file.js'
import { PACKAGE_MANAGER } from '../../core/launcher.js'
import { DEFAULT_MAX_LAG_MS } from '../../core/topology.js'
import { writeOrThrowUsageError } from '../../core/write-errors.js'
import { printLine } from '../../report/terminal/lines.js'
import { isPlainFolder, renderWorkflow } from './workflow.js'

const CONFIG_FILE = 'goldeneye.config.json'
const SCHEMA_FILE = 'goldeneye.schema.json'
const WORKFLOW_FILE = '.github/workflows/goldeneye.yml'

const DEFAULT_CLUSTER = {
  tables: 'replicated',
  writes: 'detect',
  reads: 'eventual',
  maxLag: `${DEFAULT_MAX_LAG_MS / 1000}s`,
}

/** Creates the config file and its JSON Schema. Returns whether the config file is new. */
export function createConfig(url: string, isCluster: boolean): boolean {
  // A second config file would conflict with one in the same folder, or hide one in a parent folder.
  const existing = relative('.', findNearestConfigFile())
  if (existing !== CONFIG_FILE) {
    for (const file of [CONFIG_FILE, SCHEMA_FILE])
      reportSkipped(file, `this project uses ${existing}`)
    return false
  }
  const config = {
    $schema: `./${SCHEMA_FILE}`,
    targets: { server: { kind: 'pg', url, ...(isCluster && { cluster: DEFAULT_CLUSTER }) } },
    subject: 'server',
  }
  const isNew = createFile(CONFIG_FILE, formatJson(config))
  createFile(SCHEMA_FILE, formatJson(buildConfigJsonSchema()))
  return isNew
}

/** Creates the workflow in the repository root, where GitHub looks for it. Returns its path if it is new. */
export function createWorkflow(needsPassword: boolean): string | undefined {
  const root = findRepositoryRoot(resolve('.')) ?? '.'
  const path = relative('.', join(root, WORKFLOW_FILE))
  const folder = relative(root, '.').replaceAll(sep, '/')
  if (isPlainFolder(folder))
    return createFile(path, renderWorkflow({ manager: PACKAGE_MANAGER, folder, needsPassword }))
      ? path
      : undefined
  reportSkipped(path, "this folder's path has characters that GitHub could interpret")
  return undefined
}

function findRepositoryRoot(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder
  return dirname(folder) === folder ? undefined : findRepositoryRoot(dirname(folder))
}

/** Creates a file exclusively and reports the outcome. Returns false if the path exists, even as a broken link. */
function createFile(path: string, text: string): boolean {
  const isNew = writeOrThrowUsageError(
    path,
    'fix that and run init again; it skips the files that exist',
    () => createFileIfAbsent(path, text),
  )
  if (isNew) printLine(`Created ${path}`)
  else reportSkipped(path, 'it already exists')
  return isNew
}

function reportSkipped(path: string, reason: string): void {
  printLine(`Skipped ${path}: ${reason}`)
}

function formatJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`
}
