import { EXIT } from '../../core/exit-codes.js'
import { LAUNCHER } from '../../core/launcher.js'
import type { CommandResult } from '../../report/command-result.js'
import { pluralize } from '../../report/numbers.js'
import type { Candidate } from './coverage/candidate.js'
import type { CorpusSelection, KeptCase } from './coverage/choose.js'
import type { MinimizedFile } from './minimize-files.js'
import type { ObservedCorpus } from './minimize-observe.js'

export interface MinimizedCorpus extends ObservedCorpus {
  readonly choice: CorpusSelection
  readonly files: ReadonlyMap<string, MinimizedFile>
}

const NAMED_MAX = 3

/** Formats one line per kept case and per removable case. */
export function formatSelection(minimized: MinimizedCorpus): string {
  const {
    choice: { kept, gone },
    broken,
  } = minimized
  const line = ({ name }: Candidate) =>
    `  ${name}  ${Math.round(getCaseDurationMs(name, minimized))} ms`
  const keptLine = ({ candidate, alone }: KeptCase) => {
    const why = minimized.files.get(candidate.name)?.pinned
    return [line(candidate), why && `pinned (${why})`, formatUniqueFeatures(alone)]
      .filter(Boolean)
      .join('  ')
  }
  const stay = `${pluralize(kept.length, 'case')} ${kept.length === 1 ? 'is kept' : 'are kept'}`
  const go = `${pluralize(gone.length, 'case')} can be removed without losing any feature:`
  return [
    ...(kept.length > 0 ? ['', `${stay}, each with its unique features:`] : []),
    ...kept.map(keptLine),
    ...(broken.length > 0 ? ['', 'not analyzed, and therefore kept:'] : []),
    ...broken.map(({ file }) => `  ${file}`),
    '',
    gone.length === 0 ? 'no case can be removed' : go,
    ...gone.flatMap((one) => [line(one), ...listParts(one, minimized)]),
  ]
    .join('\n')
    .trimStart()
}

export function summarizeSelection(minimized: MinimizedCorpus): CommandResult {
  const { choice, broken, observed, duckdb } = minimized
  const kept = choice.kept.map(({ candidate }) => candidate)
  const all = [...kept, ...choice.gone]
  const pinned = kept.filter(({ isPinned }) => isPinned).length
  const seconds = (cases: readonly Candidate[]) => {
    const ms = cases.reduce((sum, { name }) => sum + getCaseDurationMs(name, minimized), 0)
    return `${(ms / 1000).toFixed(1)} s`
  }
  return {
    exitCode: EXIT.agree,
    conclusion: `${choice.gone.length} of ${pluralize(all.length, 'case')} redundant`,
    rows: [
      ['features', [`${choice.featuresBefore} before = ${choice.featuresAfter} after`]],
      [
        'cases',
        [`${all.length} → ${kept.length}${pinned > 0 ? `, ${pinned} of them pinned` : ''}`],
      ],
      ['run time', [`${seconds(all)} → ${seconds(kept)} on DuckDB ${duckdb}`]],
      ['index', [`${all.length - observed} cached, ${observed} analyzed now`]],
      ['also kept', broken.length > 0 ? [`${pluralize(broken.length, 'case')}, not analyzed`] : []],
    ],
  }
}

/** One line for each further file that is deleted with a case. */
function listParts({ name }: Candidate, { files }: MinimizedCorpus): readonly string[] {
  return (files.get(name)?.files ?? []).filter((file) => file !== name).map((file) => `    ${file}`)
}

function getCaseDurationMs(name: string, { files, index }: MinimizedCorpus): number {
  return index.get(files.get(name)?.key ?? '')?.ms ?? 0
}

/** Formats the features that only one case covers, such as `3: function:sum, plan:...`. */
function formatUniqueFeatures(alone: readonly string[]): string {
  if (alone.length === 0) return ''
  const more = alone.length - NAMED_MAX
  const named = alone.slice(0, NAMED_MAX).join(', ')
  return `${alone.length}: ${named}${more > 0 ? `, and ${more} more` : ''}`
}

export type SelectionReport = ReturnType<typeof buildSelectionReport>

/** The result as data, which --json prints. */
export function buildSelectionReport(minimized: MinimizedCorpus) {
  const { choice, files, broken, observed, duckdb } = minimized
  const facts = ({ name, weight }: Candidate) => ({
    file: name,
    ms: getCaseDurationMs(name, minimized),
    weight,
  })
  return {
    duckdb,
    observed,
    features: { before: choice.featuresBefore, after: choice.featuresAfter },
    kept: choice.kept.map(({ candidate, alone }) => {
      const pinned = files.get(candidate.name)?.pinned ?? null
      return { ...facts(candidate), pinned, alone }
    }),
    gone: choice.gone.map(facts),
    broken: broken.map(({ file, error }) => ({ file, because: error.message })),
  }
}

interface Merged {
  readonly taken: readonly {
    readonly from: string
    readonly to: string
    readonly alone: readonly string[]
  }[]
  readonly incoming: number
  readonly refused: number
  readonly featuresBefore: number
  readonly featuresAfter: number
}

export function summarizeMerge(merged: Merged, into: string): CommandResult {
  const { taken, incoming, refused, featuresBefore, featuresAfter } = merged
  const known = `${pluralize(refused, 'known difference')}; ${LAUNCHER} known add accepts one`
  return {
    exitCode: EXIT.agree,
    conclusion: `merged ${taken.length} of ${pluralize(incoming, 'new case')} into ${into}`,
    rows: [
      ['features', [`${featuresBefore} → ${featuresAfter}`]],
      [
        'copied',
        taken.map(({ from, to, alone }) => `${from} → ${to}  ${formatUniqueFeatures(alone)}`),
      ],
      ['skipped', refused > 0 ? [known] : []],
    ],
  }
}
