import { LAUNCHER } from '../../core/launcher.js'
import { unknownNameError } from '../../core/nearest.js'

interface Entry {
  readonly name: string
  readonly summary: string
  readonly targets?: readonly string[]
  readonly area?: string
}

const LISTS: readonly Entry[] = [
  {
    name: 'workloads',
    summary: `generators of test cases, for ${LAUNCHER} run <workload>`,
  },
  { name: 'oracles', summary: 'checks that decide whether results are correct, for --oracle' },
  {
    name: 'mutants',
    summary:
      'deliberate bugs, for --subject URL --mutant NAME, lab:mutant=NAME or postgres:mutant=NAME',
  },
  { name: 'profiles', summary: 'server profiles, for --profile' },
  {
    name: 'types',
    summary: `data types that ${LAUNCHER} probe types tests, for --type`,
  },
  { name: 'features', summary: 'scenarios that generated cases can cover' },
  { name: 'invariants', summary: 'rules that a valid DuckLake catalog satisfies' },
]

/**
 * `goldeneye list <what>`: prints names with a one-line summary each. Without `what`, prints the
 * available lists.
 */
export async function runListCommand(
  what: string | undefined,
  options: { readonly json?: boolean },
): Promise<number> {
  const entries = what === undefined ? LISTS : await loadListEntries(what)
  process.stdout.write(
    options.json ? `${JSON.stringify(entries, null, 2)}\n` : formatEntryTable(entries),
  )
  return 0
}

async function loadListEntries(what: string): Promise<readonly Entry[]> {
  const { listAllOracles: allOracles, listNameableWorkloads: allWorkloads } = await import(
    '../../runner/registry.js'
  )
  const described = (all: readonly Entry[]) => all.map(({ name, summary }) => ({ name, summary }))
  switch (what) {
    case 'workloads':
      return allWorkloads().map(({ name, summary, requires, features }) => {
        return { name, summary, requires, features }
      })
    case 'oracles':
      return described(allOracles())
    case 'mutants':
      return listMutantEntries()
    case 'profiles':
      return described((await import('../../targets/profile/named.js')).PROFILES)
    case 'types':
      return (await import('../../../workloads/smoke/values/types.js')).PROBED_TYPES.map(
        ({ type, edges }) => ({
          name: type.name,
          summary:
            edges.length === 0 ? 'only NULL' : `${edges.length} edge values, and random ones`,
        }),
      )
    case 'features':
      return allWorkloads().flatMap(({ name, features }) =>
        features.map((feature) => ({ name: feature, summary: `covered by ${name}` })),
      )
    case 'invariants':
      return listInvariantEntries()
    default: {
      const known = LISTS.map(({ name }) => name)
      throw unknownNameError('there is no list of', what, known)
    }
  }
}

async function listInvariantEntries(): Promise<readonly Entry[]> {
  const { INVARIANTS } = await import('../../../oracles/catalog-invariants/invariants/all.js')
  const { BEHAVIOR: BEHAVIOUR } = await import(
    '../../../oracles/catalog-invariants/violation-messages.js'
  )
  return [...INVARIANTS, ...BEHAVIOUR].map(({ id, severity, says, why, clientBreaks, since }) => {
    const first = since ? `since specification ${since}; ` : ''
    const known = clientBreaks ? `; the DuckLake client itself violates it: ${clientBreaks}` : ''
    return { name: id, severity, summary: `${says} (${first}${why}${known})` }
  })
}

/**
 * By mutant area: how to trigger mutants that most workloads miss, at least with their default
 * number of sessions.
 */
const TRIGGER_HINTS: Readonly<Record<string, string>> = {
  session: 'attach-storm --sessions 20',
  writes: 'write-bursts --sessions 20',
  tenant: 'tenants',
  recovery: 'failover',
  'fault-steps':
    'typed-mutations --faults rebuild-follower,coordinator-loss,rolling-upgrade,backup-restore',
  isolation: 'transactions',
  robustness: 'protocol-robustness or protocol-states',
}

async function listMutantEntries(): Promise<readonly Entry[]> {
  const { isForAnyServer, isProxyMutant, MUTANTS } = await import('../../mutants/mutants.js')
  return MUTANTS.map((mutant) => {
    const { name } = mutant
    const others = [isProxyMutant(name) && 'postgres', isForAnyServer(name) && 'url']
    return { ...mutant, targets: ['lab', ...others.filter((one) => one !== false)] }
  })
}

function formatEntryTable(entries: readonly Entry[]): string {
  const width = Math.max(...entries.map((entry) => entry.name.length))
  return entries
    .map((entry) => `${entry.name.padEnd(width)}  ${formatEntrySummary(entry)}\n`)
    .join('')
}

function formatEntrySummary({ summary, targets = ['url'], area = '' }: Entry): string {
  const only = targets.length > 1 ? 'not available for a URL' : 'needs the lab'
  const hint = TRIGGER_HINTS[area]
  const marks = [!targets.includes('url') && only, hint && `shown by ${hint}`].filter(Boolean)
  return marks.length > 0 ? `${summary} (${marks.join('; ')})` : summary
}
