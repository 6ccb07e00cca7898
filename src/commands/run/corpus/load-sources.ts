import { needsLakeClient } from '../../../cases/import/duckdb/lake-script.js'
import { getCaseDisplayName } from '../../../cases/import/load.js'
import type { LoadedCase } from '../../../cases/import/loaded-case.js'
import { KEY_PLACEHOLDER } from '../../../cases/import/postgres/origin.js'
import { INERT } from '../../../cases/import/skips.js'
import {
  isLargeFile,
  openCaseStream,
  STREAMED_FROM_BYTES,
} from '../../../cases/import/stream/case-stream.js'
import { resolveReportsFolder } from '../../../config/settings.js'
import { UsageError } from '../../../core/errors.js'
import { isFolder } from '../../../core/files/file-tree.js'
import { type Plan, statementsOf } from '../../../core/plan.js'
import { shortHash } from '../../../core/short-hash.js'
import { isMutable, prepareForMutation } from '../../../generate/corpus/source.js'
import { getSql, type Steps } from '../../../generate/corpus/steps.js'
import { sumBy } from '../../../report/case-tables.js'
import { pluralize } from '../../../report/numbers.js'
import { formatDisplayPath } from '../../../report/render.js'
import { isSavedBySeed } from '../../../runner/guidance/case-saver.js'
import { describeBrokenFile } from '../../shared/inputs/case-files.js'
import { loadInputs } from '../../shared/inputs/load-inputs.js'
import { requireSecrets } from '../../shared/inputs/one-case.js'
import { isSelfContained } from '../../shared/inputs/schema-file.js'
import type { SearchOptions } from '../../shared/options.js'
import type { LoadedSource } from './loaded-source.js'
import { markStatements, selectEvidence } from './own-statements.js'
import { addSchemas } from './schemas.js'
import { addPatterns } from './source-patterns.js'

interface SkippedFile {
  readonly name: string
  readonly because: string
  readonly line?: number
  /** It looks like a case but cannot be read, which makes the run inconclusive. */
  readonly isBroken?: boolean
}

export interface RunCorpus {
  readonly sources: readonly LoadedSource[]
  readonly skipped: readonly SkippedFile[]
  /** Identifies the statements, because a resumed run and all shards must mutate the same ones. */
  readonly digest: string
}

/** Loads the files of `--mutate`. Throws UsageError if a named file is broken, or if none has a statement. */
export async function loadRunCorpus(
  flags: SearchOptions,
  seed: bigint,
): Promise<RunCorpus | undefined> {
  const { mutate: paths = [] } = flags
  if (paths.length === 0) return undefined
  const inputs = await loadInputs(paths, {
    ...flags,
    isFuzzed: true,
    reports: resolveReportsFolder(flags),
    isStreamed: (file) => isLargeFile(file, flags),
  })
  const skipped: SkippedFile[] = inputs.skipped.map(({ path, skipReason = '' }) => ({
    name: path,
    because: skipReason,
  }))
  const sources: LoadedSource[] = []
  const setups = new Set(inputs.cases.flatMap(({ loaded }) => loaded?.setup?.files ?? []))
  const add = (file: string, loaded: LoadedCase): void => {
    const source = toSource(file, loaded, {
      isStreamed: inputs.streamed.includes(file),
      isSetup: setups.has(file),
    })
    const because = isSavedBySeed(loaded.case, seed)
      ? 'was saved by a run with the same seed'
      : explainEmpty(source)
    if (because === undefined) sources.push(source)
    else skipped.push({ name: source.name, because })
  }
  for (const { file, loaded, broken } of inputs.cases) {
    if (loaded) add(file, loaded)
    else if (paths.includes(file)) throw broken
    else skipped.push({ name: file, isBroken: true, ...describeBrokenFile(file, broken) })
  }
  for (const file of inputs.streamed) add(file, await loadBeginning(file, flags))
  if (sources.length === 0) throw buildEmptyCorpusError(skipped)
  // Test files get absolute data paths, and shards may run in different folders.
  const hashes = sources.map(({ plan, foreignKeys }) =>
    shortHash(
      JSON.stringify([plan, foreignKeys]).replaceAll(`${process.cwd()}/`, '/'),
      DIGEST_LENGTH,
    ),
  )
  return {
    sources: await addPatterns(dropRepeatedNotes(await addSchemas(sources)).map(selectEvidence)),
    skipped,
    digest: shortHash(hashes.join(), DIGEST_LENGTH),
  }
}

const DIGEST_LENGTH = 12

function toSource(
  file: string,
  loaded: LoadedCase,
  role: Pick<LoadedSource, 'isStreamed' | 'isSetup'>,
): LoadedSource {
  const { plan, lines } = markStatements(loaded)
  const { stepCount = 0 } = loaded.setup ?? {}
  const prepare = (steps: Steps): Plan =>
    prepareForMutation({ ...plan, steps: steps.filter((step) => getSql(step) !== KEY_PLACEHOLDER) })
  const skipped = loaded.skipped.filter(({ reason }) => reason !== INERT.verification)
  const name = formatDisplayPath(getCaseDisplayName(file))
  requireSecrets(name, plan.steps, loaded.lines)
  const isTimed = plan.clients !== undefined || !plan.steps.every(isMutable)
  return {
    name,
    lines,
    plan: prepare(plan.steps.slice(stepCount)),
    setup: prepare(plan.steps.slice(0, stepCount)).steps,
    foreignKeys: loaded.foreignKeys ?? [],
    skippedCount: sumBy(skipped, ({ unit, count }) => (unit === 'statement' ? count : 0)),
    skippedSettings: skipped.flatMap(({ lost = [], reason }) =>
      lost.flatMap(({ effect }) =>
        effect?.kind === 'setting' ? { name: effect.name, reason } : [],
      ),
    ),
    isFolder: isFolder(file),
    ...role,
    needs: { extensions: [], files: false, ...loaded.needs, lake: needsLakeClient(plan) },
    isSelfContained: isSelfContained(loaded),
    notes: [
      ...skipped.map(({ count, unit, reason }) => `${pluralize(count, unit)} skipped: ${reason}`),
      ...(isTimed ? ['concurrent clients, faults, cancels and protocol tests are skipped'] : []),
      ...(loaded.remarks ?? []),
    ],
  }
}

/** A file is translated together with its schema, so it would repeat the notes about that. */
function dropRepeatedNotes(sources: readonly LoadedSource[]): readonly LoadedSource[] {
  const known = new Set(sources.flatMap(({ setup, notes }) => (setup.length > 0 ? [] : notes)))
  return sources.map((one) =>
    one.setup.length > 0 ? { ...one, notes: one.notes.filter((note) => !known.has(note)) } : one,
  )
}

function explainEmpty({ plan, foreignKeys, notes }: LoadedSource): string | undefined {
  return statementsOf(plan).length + foreignKeys.length > 0
    ? undefined
    : (notes[0] ?? 'holds no statement')
}

const STREAMED_STEPS_MAX = 10_000

/** A file that `replay` streams may not fit into memory. */
async function loadBeginning(file: string, flags: SearchOptions): Promise<LoadedCase> {
  const stream = await openCaseStream(file, { ...flags, environment: process.env })
  let plan: Plan = { sessions: [], steps: [], features: [] }
  let length = 0
  const remarks: string[] = []
  for await (const { sessions, steps } of stream.parts()) {
    if (plan.steps.length >= STREAMED_STEPS_MAX || length >= STREAMED_FROM_BYTES) {
      remarks.push(
        `only the first ${pluralize(plan.steps.length, 'step')} of this large file are mutated`,
      )
      break
    }
    length += JSON.stringify(steps).length
    plan = { ...plan, sessions, steps: [...plan.steps, ...steps] }
  }
  return { case: { header: {}, plan }, found: stream.found, skipped: stream.skipped(), remarks }
}

function buildEmptyCorpusError(skipped: readonly SkippedFile[]): UsageError {
  const last = skipped.at(-1)
  return new UsageError(
    `--mutate has no statement to mutate${last ? ` (${last.name}: ${last.because})` : ''}`,
    'name SQL files, cases, .test files, traces or logs that goldeneye replay can run',
  )
}
