import {
  EmptyLogError,
  getCaseDisplayName,
  type LoadedCase,
  loadCase,
} from '../../../cases/import/load.js'
import { isLargeFile, type StepsPart } from '../../../cases/import/stream/case-stream.js'
import { resolveReportsFolder } from '../../../config/settings.js'
import { printLine } from '../../../report/console/lines.js'
import type { EventBody } from '../../../report/events.js'
import { removeKnownDifferences } from '../../../runner/changes/all-changes.js'
import { accountForCase, accountForFiles } from '../../../runner/input/input-ledger.js'
import { StepResults } from '../../../runner/input/step-results.js'
import { createNeedsChecker } from '../../../runner/needs.js'
import { findMissingSecret } from '../../../runner/required-capabilities.js'
import { listCauseMatches } from '../../../triage/accepted/cause-match.js'
import { Duplicates } from '../../../triage/duplicates.js'
import type { Trial } from '../../../trial/trial.js'
import { describeBrokenFile, findInputs } from '../../case-files.js'
import { Dialogue } from '../../dialogue.js'
import { applyOriginalTargets, requireSecrets } from '../../one-case.js'
import { readCorpus } from '../corpus/corpus-folder.js'
import { anonymiseLoadedCase } from '../export/anonymised.js'
import type { GivenFlags } from '../flags.js'
import {
  createChangesSearch,
  reportSpeedChanges,
  reportVersionChanges,
} from '../upgrade/report-upgrade.js'
import { type LargeFile, openLargeFile, replayLargeFile, type WindowOptions } from './large-file.js'
import { type NamedCase, replayCase, skipKnownReads } from './replay-case.js'
import { emitSubjectNote, type ReplayRun, replayRun, replaySettings } from './replay-run.js'
import { formatKeptState } from './step/step-text.js'
import {
  createInspectionObservers,
  hasOwnLab,
  type InspectionFlags,
  type InspectionObservers,
  validateInspectionFlags,
} from './step/watches.js'

/**
 * `goldeneye replay <file...>`: runs existing cases, SQL files and traces on both sides. Returns
 * the exit code.
 */
export async function runReplayCommand(
  words: readonly string[],
  asked: GivenFlags,
  windows: WindowOptions = {},
): Promise<number> {
  const { files, skipped } = await findInputs(words, resolveReportsFolder(asked))
  const flags = applyOriginalTargets(files, asked)
  const looking = { step: flags.step === true, keep: flags.keep === true }
  const settings = replaySettings(
    looking.step ? { reduceBudget: '0', ...flags, quiet: true } : flags,
  )
  // --step, --keep and --anonymise need the whole case in memory, so large files are not streamed.
  const isWhole = looking.step || looking.keep || flags.anonymise !== undefined
  const largeFiles: string[] = []
  for (const file of isWhole ? [] : files)
    if (await isLargeFile(file, { ...flags, ...windows })) largeFiles.push(file)
  const small = files.filter((file) => !largeFiles.includes(file))
  const entries = await readCorpus(small, async (file) =>
    anonymiseLoadedCase(
      await loadCase(file, { ...flags, environment: process.env }),
      flags.anonymise,
    ),
  )
  const failed = entries.flatMap(({ file, broken }) => (broken ? [{ file, error: broken }] : []))
  // A broken file in a folder does not stop the others.
  const isRefused = (file: string) => words.includes(file) || failed.length === files.length
  for (const { file, error } of failed) if (isRefused(file)) throw error
  const broken = failed.filter(({ error }) => !(error instanceof EmptyLogError))
  for (const { file, error } of failed)
    if (error instanceof EmptyLogError)
      skipped.push({ path: file, skipReason: 'is a log without statements' })
  const cases = entries.flatMap(({ file, loaded }): readonly NamedCase[] =>
    loaded ? [{ name: getCaseDisplayName(file), loaded }] : [],
  )
  const large: LargeFile[] = []
  for (const file of largeFiles) {
    const see = ({ steps, lines }: StepsPart) => requireSecrets(file, steps, lines)
    large.push(await openLargeFile(file, { ...flags, ...windows, environment: process.env, see }))
  }
  for (const { name, loaded } of cases) requireSecrets(name, loaded.case.plan.steps, loaded.lines)
  validateInspectionFlags(looking, {
    cases,
    specs: settings.specs,
    isTerminal: process.stdin.isTTY === true,
  })
  const plan = { verb: 'replay', cases: [...cases, ...large].map(({ name }) => name) }
  const isHeld = looking.keep && hasOwnLab(settings.specs)
  return replayRun(settings, plan, async (opened) => {
    const run = withDuplicateGrouping(opened)
    for (const [at, { file, error }] of broken.entries()) {
      const about = { workload: file, index: cases.length + large.length + at, isLeftOut: false }
      run.record.emit({ type: 'case-not-run', ...about, ...describeBrokenFile(file, error) })
    }
    if (skipped.length > 0)
      run.record.emit(
        accountForFiles(
          skipped,
          cases.map(({ loaded }) => loaded),
        ),
      )
    const { upgrade } = windows
    const trials = await replayAll(cases, run, {
      ...looking,
      isHeld,
      isUpgrade: upgrade !== undefined,
    })
    const causes = trials.flatMap(([, , events]) => listCauseMatches(events))
    for (const [one, trial] of upgrade ? trials : [])
      await reportVersionChanges(one, trial, { run, causes })
    for (const [one, trial] of upgrade?.speed ? trials : [])
      await reportSpeedChanges(one, trial, run)
    for (const [index, file] of large.entries()) {
      if (run.interrupt.signal.aborted) return
      await replayLargeFile(file, cases.length + index, { ...windows, run })
    }
  })
}

/**
 * Groups duplicate findings as they are logged. Each file is still triaged separately, because each
 * needs its own verdict.
 */
function withDuplicateGrouping(run: ReplayRun): ReplayRun {
  const duplicates = new Duplicates()
  const emit = (event: EventBody) => {
    duplicates.learn(event)
    run.record.emit(duplicates.assignGroup(event))
  }
  return { ...run, record: { ...run.record, emit } }
}

type CaseTrial = readonly [NamedCase, Trial, readonly EventBody[]]

interface ReplayAllOptions extends InspectionFlags {
  /** Whether the command must wait for the user, because the kept state is lost when it exits. */
  readonly isHeld: boolean
  readonly isUpgrade: boolean
}

/** Replays the cases until the user interrupts, and returns the first trial of each case that ran. */
async function replayAll(
  cases: readonly NamedCase[],
  run: ReplayRun,
  looking: ReplayAllOptions,
): Promise<readonly CaseTrial[]> {
  const trials: CaseTrial[] = []
  const isOnce = looking.step || looking.keep
  const { nextScope } = run.investigation.settings
  const needs = cases.map(({ loaded }) => loaded.needs)
  const unmet = await createNeedsChecker(needs, run.opened.sides, nextScope)
  for (const [index, named] of cases.entries()) {
    const one = skipKnownReads(named, run.known)
    if (run.interrupt.signal.aborted) return trials
    const because = unmet(one.loaded.needs) ?? findEmptyCaseReason(one.loaded)
    if (because !== undefined) {
      const workload = one.name
      run.record.emit({ type: 'case-not-run', workload, index, because, isLeftOut: true })
      run.record.emit(accountForCase(workload, named.loaded, new StepResults(because)))
      continue
    }
    for (const detail of one.loaded.remarks ?? []) emitSubjectNote(run, `${one.name}: ${detail}`)
    const watched = createInspectionObservers(one, run, looking)
    const { watches } = watched
    const hasAccepted = looking.isUpgrade && !run.known.isEmpty
    const skip = (trial: Trial) => removeKnownDifferences(trial, createChangesSearch(run))
    const place = { run, index, watches, isOnce, behindAccepted: hasAccepted ? skip : undefined }
    try {
      const { events, one: asJudged, trial } = await replayCase(one, { ...place, isNamed: true })
      for (const event of events) run.record.emit(event)
      trials.push([asJudged, trial, events])
      if (watched.kept.size > 0) await showKept(one, watched, { ...run, ...looking })
    } finally {
      watched.close()
    }
  }
  return trials
}

function findEmptyCaseReason({ case: { plan }, skipped }: LoadedCase): string | undefined {
  return plan.steps.length === 0 ? (skipped[0]?.reason ?? 'holds no statement') : undefined
}

async function showKept(
  { loaded }: NamedCase,
  { kept, close }: InspectionObservers,
  { interrupt, isHeld }: ReplayRun & ReplayAllOptions,
): Promise<void> {
  for (const [side, what] of kept) printLine(formatKeptState(side, what).join('\n'))
  // The statements contain only placeholders, but the tables that they created may contain the secrets.
  if (findMissingSecret(loaded.case.plan, () => false))
    printLine('  ! this case uses secrets, and the kept state may contain them')
  if (!isHeld) return
  close()
  const dialogue = new Dialogue(process.stdin, process.stderr, interrupt.signal)
  await dialogue.ask('the lab stops when this command exits; press Enter to exit ')
  dialogue.close()
}
