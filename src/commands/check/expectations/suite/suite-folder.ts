import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { parseCase, printCase, printVerifiedCase } from '../../../../cases/case-file.js'
import type { LoadedCase } from '../../../../cases/import/loaded-case.js'
import { expandCounts } from '../../../../cases/repeated-text.js'
import { SUITE_MANIFEST, SUITE_WORK_FOLDER } from '../../../../core/case.js'
import { UsageError } from '../../../../core/errors.js'
import type { CaseId, Plan } from '../../../../core/plan.js'
import { shortHash } from '../../../../core/short-hash.js'
import type { SkippedSteps } from '../../../../runner/cases/run-file.js'
import { migrateExpectations } from '../../../../stored/suite-expectations.js'
import type { Expectations, Recording } from '../expectation.js'
import type { MaskedFailures } from '../masked-failures.js'
import type { CheckContext } from '../run-checks.js'
import { parseExpectations, printExpectations, readFormat } from './expectation-file.js'
import {
  isSameRecording,
  type Manifest,
  printManifest,
  readManifest,
  type SuiteSettings,
} from './manifest.js'
import {
  addSharedFailures,
  parseSharedFailures,
  SHARED_FAILURES,
  type SharedFailures,
  splitSharedFailures,
} from './shared-failures.js'
import { replaceSuiteFiles } from './suite-lock.js'

export interface SuiteCase {
  /** The path in the suite without an extension: `typed-mutations/003`. */
  readonly name: string
  readonly id: CaseId
  readonly plan: Plan
  /** The `@repeat` count. */
  readonly repeat?: number
  /** Set for the copy of a corpus file. */
  readonly source?: {
    readonly hash: string
    readonly skipped: SkippedSteps
    readonly unstored?: Readonly<Record<number, string>>
  }
  /** The corpus file, if it still exists and the case is up to date with it. */
  readonly file?: LoadedCase
  /** A corpus file that was added or edited since the recording. */
  readonly isUnrecorded?: boolean
  /** The recording of an edited file. */
  readonly old?: RecordedCase
  /** The numbers of the steps that were slow in every recorded run. */
  readonly slowSteps?: readonly number[]
  /** The recording predates some of the current checks. */
  readonly isOutdated?: boolean
  /** Set if the case runs through DuckLake clients. */
  readonly lake?: CheckContext
}

export interface RecordedCase extends SuiteCase {
  readonly expectations: Expectations
  readonly masked?: MaskedFailures
  /** For a case that depends on timing: how often it was recorded. */
  readonly timedRuns?: number
}

/** The suite's copy of a profile file. */
export const PROFILE_COPY = 'profile.json'

const CASE_SUFFIX = '.case.sql'
const EXPECTED_SUFFIX = '.expected'
const MASKED_SUFFIX = '.masked'
const HASH_LENGTH = 12

/** The first format with all of today's checks, and the first whose common failures are in a file of their own. */
const FORMATS = { current: 5, shared: 6 }

/** String literals contain carriage returns, so git must not convert line endings. */
const GIT_ATTRIBUTES = `*${CASE_SUFFIX} -text linguist-generated\n`

/** Undefined if the folder holds no suite. Throws UsageError. */
export function findManifest(folder: string): Manifest | undefined {
  const file = join(folder, SUITE_MANIFEST)
  return existsSync(file) ? readManifest(file) : undefined
}

/** Throws UsageError unless a suite can be written to the folder without replacing the user's files. */
export function assertSuiteFolder(folder: string): void {
  if (!existsSync(folder) || existsSync(join(folder, SUITE_MANIFEST))) return
  if (
    statSync(folder).isDirectory() &&
    readdirSync(folder).every((name) => name === SUITE_WORK_FOLDER)
  )
    return
  throw new UsageError(
    `${folder} exists and is not a recorded suite`,
    'name a new or empty folder with --expected',
  )
}

/** Throws UsageError if a case is missing or was edited, because its expectations would no longer apply. */
export function readCases(folder: string, { cases, seed }: Manifest): SuiteCase[] {
  return Object.entries(cases).map(([name, { workload, index, hash, source, slowSteps }]) => {
    const file = join(folder, name + CASE_SUFFIX)
    const text = readSuiteFile(file)
    if (shortHash(text, HASH_LENGTH) !== hash)
      throw new UsageError(`${file} has changed since it was recorded`, RESTORE)
    const { header, plan } = parseCase(text, file)
    const id = { workload, seed, index }
    return { name, id, plan, repeat: header.repeat, source, slowSteps }
  })
}

/** Throws UsageError. */
export function readExpectations(
  folder: string,
  { name, plan }: Pick<SuiteCase, 'name' | 'plan'>,
  checksMin = 0,
): Recording {
  const file = join(folder, name + EXPECTED_SUFFIX)
  const { expectations, format } = readChecks(folder, name + EXPECTED_SUFFIX)
  if (expectations.size < checksMin)
    throw new UsageError(
      `${file} is incomplete: expected ${checksMin} checks, got ${expectations.size}`,
      RESTORE,
    )
  return format < FORMATS.current
    ? { expectations: migrateExpectations(expectations, format, plan), isOutdated: true }
    : { expectations }
}

function readChecks(folder: string, name: string) {
  const file = join(folder, name)
  const text = readSuiteFile(file)
  const own = parseExpectations(text, file)
  const format = readFormat(text)
  const shared = format < FORMATS.shared ? [] : readSharedFailures(folder).get(name)
  return { expectations: addSharedFailures(own, shared), format }
}

/** Every case of a suite reads the same file. */
let lastShared: { readonly text: string; readonly failures: SharedFailures } | undefined

function readSharedFailures(folder: string): SharedFailures {
  const file = join(folder, SHARED_FAILURES)
  const text = readSuiteFile(file)
  if (lastShared?.text !== text) lastShared = { text, failures: parseSharedFailures(text, file) }
  return lastShared.failures
}

/** Reads all that was recorded for a case. Throws UsageError. */
export function readRecording(
  folder: string,
  one: SuiteCase,
  { cases }: Manifest,
): Recording & Pick<RecordedCase, 'masked' | 'timedRuns'> {
  const { name } = one
  const { checks, timedRuns, maskingSteps: steps } = cases[name] ?? {}
  const masked = name + MASKED_SUFFIX
  // Without the file, every failure behind a fix is a regression.
  const expectations = existsSync(join(folder, masked))
    ? readChecks(folder, masked).expectations
    : new Map()
  return {
    ...readExpectations(folder, one, checks),
    masked: steps && { steps, expectations },
    timedRuns,
  }
}

const RESTORE =
  'restore the file from version control, or record a new suite with check --update --regenerate'

function readSuiteFile(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new UsageError(
      `${file} cannot be read (${(error as NodeJS.ErrnoException).code})`,
      RESTORE,
    )
  }
}

export interface Suite {
  readonly settings: SuiteSettings
  readonly cases: readonly RecordedCase[]
  readonly profileText?: string
  /** The entries of cases whose files stay as they are. */
  readonly kept?: Manifest['cases']
}

/** Writes a suite. It removes only files that the previous manifest lists. Throws UsageError. */
export function writeSuite(
  folder: string,
  { settings, cases, profileText, kept }: Suite,
  previous?: Manifest,
): void {
  const shared = splitSharedFailures(
    listCheckFiles(cases),
    readKeptFailures(folder, { cases, kept }),
  )
  const files = new Map([
    ['.gitattributes', GIT_ATTRIBUTES],
    [SHARED_FAILURES, shared.text],
  ])
  const entries: Manifest['cases'] = { ...kept }
  for (const one of cases) {
    const { name, id, plan, repeat, source, slowSteps, expectations, masked, timedRuns } = one
    const text = printVerifiedCase({ header: { repeat }, plan })
    files.set(name + CASE_SUFFIX, text)
    for (const file of [name + EXPECTED_SUFFIX, name + MASKED_SUFFIX]) {
      const checks = shared.own.get(file)
      if (checks) files.set(file, printExpectations(checks, plan))
    }
    entries[name] = {
      workload: id.workload,
      index: id.index,
      hash: shortHash(text, HASH_LENGTH),
      checks: expectations.size,
      source,
      timedRuns,
      maskingSteps: masked && [...masked.steps],
      ...(slowSteps?.length && { slowSteps: [...slowSteps] }),
    }
  }
  if (profileText !== undefined) files.set(PROFILE_COPY, profileText)
  // A new commit of goldeneye alone must not cause a change in the user's repository.
  const isUnchanged =
    previous &&
    isSameRecording({ ...settings, cases: entries }, previous) &&
    [...files].every(([name, text]) => hasText(join(folder, name), text))
  files.set(SUITE_MANIFEST, printManifest(isUnchanged ? previous : settings, entries))
  const removed = Object.keys(previous?.cases ?? {})
    .filter((name) => !entries[name] || files.has(name + CASE_SUFFIX))
    .flatMap((name) => [CASE_SUFFIX, EXPECTED_SUFFIX, MASKED_SUFFIX].map((suffix) => name + suffix))
    .filter((file) => !files.has(file))
  replaceSuiteFiles(folder, files, removed)
}

function listCheckFiles(cases: readonly RecordedCase[]): ReadonlyMap<string, Expectations> {
  const files = new Map<string, Expectations>()
  for (const { name, expectations, masked } of cases) {
    files.set(name + EXPECTED_SUFFIX, expectations)
    if (masked?.expectations.size) files.set(name + MASKED_SUFFIX, masked.expectations)
  }
  return files
}

function readKeptFailures(
  folder: string,
  { cases, kept = {} }: Pick<Suite, 'cases' | 'kept'>,
): SharedFailures {
  const names = new Set(Object.keys(kept)).difference(new Set(cases.map(({ name }) => name)))
  if (names.size === 0 || !existsSync(join(folder, SHARED_FAILURES))) return new Map()
  return new Map(
    [...readSharedFailures(folder)].filter(([file]) => names.has(file.replace(/\.\w+$/, ''))),
  )
}

function hasText(file: string, text: string): boolean {
  try {
    return readFileSync(file, 'utf8') === text
  } catch {
    return false
  }
}

/** The hash that the manifest stores for a case's file. */
export function hashStoredCase({ plan, repeat }: Pick<SuiteCase, 'plan' | 'repeat'>): string {
  return shortHash(printCase({ header: { repeat }, plan }), HASH_LENGTH)
}

/** Identifies a case. It is the same in every release, so that a stored suite recognizes its corpus files. */
export function hashCase({ plan, repeat }: Pick<SuiteCase, 'plan' | 'repeat'>): string {
  return shortHash(expandCounts(printCase({ header: { repeat }, plan })), HASH_LENGTH)
}
