import { parseDuration } from '../../config/duration.js'
import { resolveSetting } from '../../config/options/resolve.js'
import { parseTargetSpec, type TargetSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { formatCommand, LAUNCHER } from '../../core/launcher.js'
import { ROBUSTNESS_WORKLOAD } from '../../core/protocol-test.js'
import { printLine } from '../../report/terminal/lines.js'
import { awaitEndpoints } from '../../runner/open-targets/await-endpoints.js'
import { resolveEndpoints } from '../../runner/open-targets/pg-side.js'
import { formatAddress } from '../../targets/postgres-protocol/settings/connection-settings.js'
import type { ConnectionParameter } from '../../targets/postgres-protocol/settings/parameters.js'
import {
  DECLARE_PER_CONNECTION,
  describeUnsharedTables,
  LIST_SERVERS,
} from '../../targets/postgres-protocol/shared-tables.js'
import type { RunOptions } from '../shared/options.js'
import { createConfig, createWorkflow } from './project-files.js'
import { toStorableUrl } from './storable-url.js'
import { hasUnsharedTables } from './unshared-tables.js'

const REVIEW_CLUSTER =
  'Review "cluster" in the config file. It declares what the nodes guarantee: see docs/guides/clusters.md.'

/** `goldeneye init`: tests the connection, then creates the project files that are missing. Throws UsageError. */
export async function runInitCommand(flags: RunOptions): Promise<number> {
  const subject = resolveSubject(flags)
  const waitMs = parseDuration(resolveSetting('wait', flags) ?? '0', '--wait')
  const passwords = new Map<TargetSpec, string>()
  const endpoints = resolveEndpoints(subject, { passwords, onSecret: () => undefined })
  const { url, omitted } = toStorableUrl(subject.url)

  const reference = { kind: 'none', name: 'none' } as const
  await awaitEndpoints({ reference, subject, passwords, waitMs }, undefined)
  printLine(`Connected to ${endpoints.map(formatAddress).join(', ')}`)

  const [only] = endpoints.length === 1 ? endpoints : []
  const isUnshared = only !== undefined && (await hasUnsharedTables(only))
  if (isUnshared) printLine(describeUnsharedTables(formatAddress(only)))

  const needsPassword = endpoints.some(({ password }) => password)
  const isConfigNew = createConfig(url, endpoints.length > 1)
  const workflow = createWorkflow(needsPassword)

  // An existing config file may name a different subject, or none.
  const target = isConfigNew ? [] : ['--subject', url]
  const steps = [
    ...omitted.map(describeOmitted),
    ...(isUnshared ? [`${DECLARE_PER_CONNECTION}\n${LIST_SERVERS}`] : []),
    ...(isConfigNew && endpoints.length > 1 ? [REVIEW_CLUSTER] : []),
    `Search for bugs for one minute:\n${formatCommand('run', ...target)}`,
    `Record the server's current behavior in corpus/expected/:\n${formatCommand('check', ...target, '--update')}`,
    ...(workflow ? listWorkflowSteps(workflow, { needsPassword, isConfigNew }) : []),
    'Commit the new files and corpus/expected/, and add reports/ and .goldeneye/ to .gitignore.',
  ]
  printLine('\nNext steps:')
  for (const [at, step] of steps.entries())
    printLine(`  ${at + 1}. ${step.replaceAll('\n', '\n       ')}`)
  return EXIT.agree
}

function resolveSubject(flags: RunOptions): Extract<TargetSpec, { kind: 'pg' }> {
  const text = resolveSetting('subject', flags)?.trim()
  const hint = `${LAUNCHER} init --subject postgres://user@host:5432/db`
  if (!text) throw new UsageError('init needs the URL of the server to test', hint)
  const spec = /^postgres(?:ql)?:\/\//i.test(text) ? parseTargetSpec(text, '--subject') : undefined
  if (spec?.kind === 'pg') return spec
  // The text is not shown, because a mistyped URL may contain a password.
  throw new UsageError('init needs a --subject that starts with postgres://', hint)
}

function describeOmitted(name: ConnectionParameter): string {
  if (name === 'password')
    return 'Set PGPASSWORD or use ~/.pgpass. The password in the URL was not saved.'
  const where = name === 'options' ? 'in PGOPTIONS' : 'in a connection service file (PGSERVICE)'
  return `Set "${name}" ${where}, locally and in CI. It was not saved, because it may contain a secret.`
}

function listWorkflowSteps(
  workflow: string,
  {
    needsPassword,
    isConfigNew,
  }: { readonly needsPassword: boolean; readonly isConfigNew: boolean },
): readonly string[] {
  return [
    `Edit ${workflow} to start your server. It needs goldeneye as a dependency in package.json.`,
    `If the job starts its own server, also run ${ROBUSTNESS_WORKLOAD} there. It sends invalid messages, which may crash a server.`,
    ...(isConfigNew
      ? []
      : ['Check "subject" in your config file: the workflow tests that target.']),
    ...(needsPassword
      ? ['Add the password to your GitHub repository as the secret PGPASSWORD.']
      : []),
  ]
}
