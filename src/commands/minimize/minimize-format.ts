import { dirname } from 'node:path'
import { EXIT } from '../../core/exit-codes.js'
import { isFolder } from '../../core/files/file-tree.js'
import { LAUNCHER } from '../../core/launcher.js'
import type { CommandResult } from '../../report/command-result.js'
import { pluralize } from '../../report/numbers.js'
import type { Candidate } from './coverage/candidate.js'
import type { CorpusSelection, KeptCase, LostFeature } from './coverage/choose.js'
import type { MinimizedFile } from './minimize-files.js'
import type { ObservedCorpus } from './minimize-observe.js'
import { describeGap } from './selection.js'

export interface MinimizedCorpus extends ObservedCorpus {
  readonly choice: CorpusSelection
  readonly files: ReadonlyMap<string, MinimizedFile>
}

const NAMED_MAX = 3
const FOLDERS_MAX = 8
const LISTED_MAX = 20

/** Lists the kept and the removable cases. Long lists are summarized by folder. */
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
  const why = isLossy(minimized)
    ? `${gone.length === 1 ? 'is' : 'are'} left out to meet the limit`
    : 'can be removed without losing any feature'
  const go = `${pluralize(gone.length, 'case')} ${why}:`
  return [
    ...(kept.length > 0
      ? ['', `${stay}${kept.length > LISTED_MAX ? '' : ', each with its unique features'}:`]
      : []),
    ...summarizeIfLong(
      kept.map(keptLine),
      kept.map(({ candidate }) => candidate.name),
    ),
    ...(broken.length > 0 ? ['', 'not analyzed, and therefore kept:'] : []),
    ...summarizeIfLong(
      broken.map(({ file }) => `  ${file}`),
      broken.map(({ file }) => file),
    ),
    '',
    gone.length === 0 ? 'no case can be removed' : go,
    ...summarizeIfLong(
      gone.flatMap((one) => [line(one), ...listParts(one, minimized)]),
      gone.map(({ name }) => name),
    ),
    ...formatLostFeatures(minimized.choice.lost),
  ]
    .join('\n')
    .trimStart()
}

function formatLostFeatures(lost: readonly LostFeature[]): readonly string[] {
  if (lost.length === 0) return []
  const more = lost.length - LISTED_MAX
  return [
    '',
    `${pluralize(lost.length, 'feature')} ${lost.length === 1 ? 'is lost' : 'are lost, the most common first'}:`,
    ...lost.slice(0, LISTED_MAX).map(({ feature, cases: [first, ...others] }) => {
      const also = others.length > 0 ? ` and ${pluralize(others.length, 'other case')}` : ''
      return `  ${feature}  in ${first}${also}`
    }),
    ...(more > 0 ? [`  and ${more} more; --json lists every feature`] : []),
  ]
}

/** The cases that are left out although their features are not all known. Only a limit leaves them out. */
function listPartial(minimized: MinimizedCorpus) {
  return minimized.choice.gone.flatMap(({ name }) => {
    const one = minimized.files.get(name)
    const because = one && describeGap(one, minimized)
    return because === undefined ? [] : [{ file: name, because }]
  })
}

function isLossy(minimized: MinimizedCorpus): boolean {
  return minimized.choice.lost.length > 0 || listPartial(minimized).length > 0
}

function describeLoss(minimized: MinimizedCorpus): readonly string[] {
  const { lost } = minimized.choice
  const single = lost.filter(({ cases }) => cases.length === 1).length
  const { length: partial } = listPartial(minimized)
  return [
    lost.length > 0 && `${pluralize(lost.length, 'feature')}, ${single} of them from a single case`,
    partial > 0 && `the unknown features of ${pluralize(partial, 'case')} that ran only in part`,
  ].flatMap((line) => line || [])
}

/** Returns the lines if they are few, and otherwise the number of these cases in each folder. */
function summarizeIfLong(lines: readonly string[], cases: readonly string[]): readonly string[] {
  if (lines.length <= LISTED_MAX) return lines
  const folders = [...Map.groupBy(cases, (file) => (isFolder(file) ? file : dirname(file)))].sort(
    ([, a], [, b]) => b.length - a.length,
  )
  const others = folders.slice(FOLDERS_MAX).flatMap(([, files]) => files)
  return [
    ...folders
      .slice(0, FOLDERS_MAX)
      .map(([folder, { length }]) => `  ${pluralize(length, 'case')} in ${folder}`),
    ...(others.length > 0 ? [`  ${pluralize(others.length, 'case')} in other folders`] : []),
    '  --json lists every case',
  ]
}

/** Explains why cases were not analyzed. */
export function formatErrors({ broken }: ObservedCorpus): readonly string[] {
  const more = broken.length - LISTED_MAX
  return [
    ...broken.slice(0, LISTED_MAX).map(({ error }) => `${error.message}\n  next: ${error.hint}`),
    ...(more > 0 ? [`and ${pluralize(more, 'more case')} that could not be analyzed`] : []),
  ]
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
    conclusion: `${choice.gone.length} of ${pluralize(all.length, 'case')} ${isLossy(minimized) ? 'left out' : 'redundant'}`,
    rows: [
      [
        'features',
        [
          `${choice.featuresBefore} before ${choice.lost.length > 0 ? '→' : '='} ${choice.featuresAfter} after`,
        ],
      ],
      ['lost', describeLoss(minimized)],
      ['limit', choice.isOverLimit ? ['the pinned cases alone exceed it, and are kept'] : []],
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
    lost: choice.lost,
    partial: listPartial(minimized),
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
        summarizeIfLong(
          taken.map(({ from, to, alone }) => `${from} → ${to}  ${formatUniqueFeatures(alone)}`),
          taken.map(({ to }) => to),
        ).map((line) => line.trimStart()),
      ],
      ['skipped', refused > 0 ? [known] : []],
    ],
  }
}
