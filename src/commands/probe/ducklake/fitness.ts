import { clip } from '../../../core/clip.js'
import { EXIT } from '../../../core/exit-codes.js'
import { isSuccess } from '../../../core/outcome.js'
import type { Scope, Target } from '../../../core/target.js'
import type { CommandResult } from '../../../report/command-result.js'
import { createPainter, type Paint } from '../../../report/console/paint.js'
import { escapeInvisible } from '../../../report/visible.js'
import { formatEndpointName } from '../document.js'
import { ProbeSession, summarizeOutcome } from '../session.js'
import { checkCommitRequirements } from './commits.js'
import { checkExtensionRequirements } from './postgres.js'
import type { DuckLakeRequirement } from './requirement.js'

const REPEATABLE_READ = 'BEGIN TRANSACTION ISOLATION LEVEL REPEATABLE READ'

const TABLES = [
  'CREATE TABLE ge_snapshot (snapshot_id BIGINT PRIMARY KEY, next_id BIGINT)',
  'CREATE TABLE ge_change (snapshot_id BIGINT, author VARCHAR)',
  'CREATE TABLE ge_moment (id BIGINT, moment TIMESTAMPTZ)',
]

export type DuckLakeFitness =
  | { readonly kind: 'asked'; readonly needs: readonly DuckLakeRequirement[] }
  | { readonly kind: 'refused'; readonly because: string }
  /** The endpoint does not allow as many simultaneous connections as the test needs. */
  | { readonly kind: 'not asked'; readonly because: string }

/** Imitates two DuckLake clients with about fifty statements in the caller's schema. Throws TargetLost. */
export async function probeDuckLakeFitness(target: Target, scope: Scope): Promise<DuckLakeFitness> {
  const [a, b] = [new ProbeSession(target, scope), new ProbeSession(target, scope)]
  try {
    const made = await a.ask(...TABLES)
    const second = await b.ask('SELECT 1')
    if (!isSuccess(second)) return { kind: 'not asked', because: summarizeOutcome(second) }
    if (!isSuccess(made)) return { kind: 'refused', because: summarizeOutcome(made) }
    const hasSnapshots = isSuccess(await a.ask(REPEATABLE_READ))
    await a.ask('ROLLBACK')
    const begin = hasSnapshots ? REPEATABLE_READ : 'BEGIN TRANSACTION'
    const clients = { a, b, begin }
    const needs = [
      ...(await checkCommitRequirements(clients)),
      ...(await checkExtensionRequirements(clients)),
    ]
    return { kind: 'asked', needs }
  } finally {
    await a.disconnect()
    await b.disconnect()
  }
}

const SIGNS = { there: ['ok', '✓'], missing: ['fail', '✗'], other: ['info', '·'] } as const

const GROUPS = [
  { group: 'commits', title: 'To commit, every client needs', what: 'commits' },
  {
    group: 'postgres',
    title: "To attach with 'ducklake:postgres:...', DuckDB's postgres extension needs",
    what: "'ducklake:postgres:...'",
  },
] as const

const SEEN_LENGTH_MAX = 300

export function formatFitnessReport(
  fitness: DuckLakeFitness,
  endpoint: { readonly name: string; readonly version: string },
  color: boolean,
): string {
  const paint = createPainter(color)
  const title = paint('strong', `${formatEndpointName(endpoint)} as a DuckLake catalog`)
  if (fitness.kind !== 'asked') return `${title}\n`
  const groups = GROUPS.flatMap(({ group, title }) => [
    '',
    paint('soft', title),
    ...fitness.needs
      .filter((need) => need.group === group)
      .flatMap((need) => formatRequirementLines(need, paint)),
  ])
  return `${[title, ...groups].join('\n')}\n`
}

export function summarizeFitness(fitness: DuckLakeFitness): CommandResult {
  if (fitness.kind === 'asked') {
    const isFit = fitness.needs.every(({ state }) => state !== 'missing')
    const conclusion = formatSuitabilityLines(fitness.needs).join('; ')
    return { exitCode: isFit ? EXIT.agree : EXIT.findings, conclusion }
  }
  const [exitCode, what] =
    fitness.kind === 'refused'
      ? [EXIT.findings, 'not suitable: cannot create a table with a primary key']
      : [
          EXIT.inconclusive,
          'inconclusive: the probe needs two concurrent connections, and the second one failed',
        ]
  return { exitCode, conclusion: `${what}: ${clip(fitness.because, SEEN_LENGTH_MAX)}` }
}

function formatRequirementLines(
  { state, what, seen, consequence, setting }: DuckLakeRequirement,
  paint: Paint,
): readonly string[] {
  const shown = clip(escapeInvisible(seen), SEEN_LENGTH_MAX)
  const [tone, sign] = SIGNS[state]
  const line = `${paint(tone, sign)} ${what}`
  if (state !== 'missing') return [state === 'there' ? line : `${line} ${shown}`]
  return [
    line,
    `    got     ${shown}`,
    `    impact  ${consequence}`,
    ...(setting === undefined ? [] : [`    unless  the client runs ${setting}`]),
  ]
}

export function formatSuitabilityLines(needs: readonly DuckLakeRequirement[]): readonly string[] {
  return GROUPS.map(({ group, what }) => {
    const all = needs.filter((need) => need.group === group)
    const missing = all.filter(({ state }) => state === 'missing')
    if (missing.length === 0) return `suitable for ${what}: all ${all.length} requirements are met`
    const unmet = `${missing.length} of ${all.length} requirements are not met`
    const settings = new Set(missing.map(({ setting }) => setting))
    if (settings.has(undefined)) return `not suitable for ${what}: ${unmet}`
    return `suitable for ${what} only after ${[...settings].join('; ')}: ${unmet} without it`
  })
}
