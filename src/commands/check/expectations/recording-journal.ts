import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs'
import { parseCase, printCase } from '../../../cases/case-file.js'
import { UsageError } from '../../../core/errors.js'
import { writeWholeFile } from '../../../core/files/write-file.js'
import { writeOrThrowUsageError } from '../../../core/write-errors.js'
import type { Claim, EventBody } from '../../../report/events.js'
import { type Masker, maskDeep } from '../../../report/mask.js'
import type { ListedChange } from './case-event.js'
import { maskNotes } from './expectation.js'
import type { RecordedRun } from './record-case.js'
import { parseExpectations, printExpectations } from './suite/expectation-file.js'
import { hashCase, type SuiteCase } from './suite/suite-folder.js'

/** A case or one of its continuations, whose plan the first run has fixed. */
export interface StartedPart extends Pick<SuiteCase, 'name' | 'id' | 'plan' | 'repeat' | 'source'> {
  /** The differences from the previous recording. */
  readonly changes: readonly ListedChange[]
  readonly runs: readonly RecordedRun[]
}

export interface StartedCase {
  readonly parts: readonly StartedPart[]
  /** The events of the first run, on which the verdict of the recording depends. */
  readonly events: readonly EventBody[]
}

type StoredRun = Omit<RecordedRun, 'checks'> & { readonly checks: string }
type StoredPart = Omit<StartedPart, 'plan' | 'runs'> & { plan: string; runs: StoredRun[] }
type StoredCase = { readonly parts: readonly StoredPart[]; readonly events: readonly EventBody[] }

/** A line of the file: the first run of a case, or a further run of one of its parts. */
type Line = (
  | (StoredCase & { readonly key: string })
  | { readonly part: string; readonly run: StoredRun }
) & { readonly acted?: readonly Claim[] }

interface JournalOptions {
  readonly settings: string
  readonly resumes: boolean
  readonly listMutantClaims?: () => readonly Claim[]
}

/** Stores each finished run of a recording, so that `--resume` can continue after an interruption. */
export class RecordingJournal {
  private readonly cases = new Map<string, StoredCase>()
  /** The claims of the mutants that acted in the runs of an earlier process. */
  readonly acted = new Map<string, Claim>()

  /** A journal with other `settings` is replaced. Throws UsageError. */
  constructor(
    private readonly file: string,
    private readonly options: JournalOptions,
    private readonly mask: Masker,
  ) {
    const { settings, resumes } = options
    // The text after the last line break is from a process that was killed while it wrote.
    const [header, ...lines] =
      resumes && existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : []
    const kept = header === settings && this.restore(lines) ? lines : []
    this.write(() => writeWholeFile(file, `${[settings, ...kept].join('\n')}\n`, 'replace'))
  }

  /** The number of cases that an earlier process had started. */
  get size(): number {
    return this.cases.size
  }

  /** Returns undefined if the case must start over, which a damaged entry also causes. */
  find(source: SuiteCase): StartedCase | undefined {
    const stored = this.cases.get(buildKey(source))
    if (!stored) return undefined
    const toRun = (run: StoredRun): RecordedRun => ({
      ...run,
      checks: parseExpectations(run.checks, this.file),
    })
    try {
      const parts = stored.parts.map((part) => ({
        ...part,
        plan: parseCase(part.plan, this.file).plan,
        runs: part.runs.map(toRun),
      }))
      return { events: stored.events, parts }
    } catch (error) {
      if (error instanceof UsageError) return undefined
      throw error
    }
  }

  addCase(source: SuiteCase, { parts, events }: StartedCase): void {
    const stored = parts.map(({ name, id, plan, repeat, source, changes, runs }) => ({
      name,
      id,
      repeat,
      source,
      plan: printCase({ header: {}, plan }),
      changes: changes.map((one) => ({ ...one, detail: this.mask(one.detail) })),
      runs: runs.map((run) => this.toStoredRun(run, plan)),
    }))
    this.append({
      key: buildKey(source),
      parts: stored,
      events: maskDeep(events, this.mask) as EventBody[],
    })
  }

  addRun({ name, plan }: Pick<SuiteCase, 'name' | 'plan'>, run: RecordedRun): void {
    this.append({ part: name, run: this.toStoredRun(run, plan) })
  }

  remove(): void {
    rmSync(this.file, { force: true })
  }

  /** Returns false if the file is damaged. */
  private restore(lines: readonly string[]): boolean {
    const parts = new Map<string, StoredPart>()
    try {
      for (const line of lines.map((text): Line => JSON.parse(text))) {
        if ('run' in line) parts.get(line.part)?.runs.push(line.run)
        else for (const part of line.parts) parts.set(part.name, part)
        if ('key' in line) this.cases.set(line.key, line)
        for (const claim of line.acted ?? []) this.acted.set(claim.what, claim)
      }
      return true
    } catch {
      this.cases.clear()
      this.acted.clear()
      return false
    }
  }

  private toStoredRun(
    { checks, accepted, ...steps }: RecordedRun,
    plan: SuiteCase['plan'],
  ): StoredRun {
    return {
      checks: printExpectations(maskNotes(checks, this.mask), { ...plan, steps: [] }),
      accepted: maskDeep(accepted, this.mask) as RecordedRun['accepted'],
      ...steps,
    }
  }

  private append(line: Line): void {
    const acted = this.options.listMutantClaims?.().filter(({ verified }) => verified > 0)
    this.write(() => appendFileSync(this.file, `${JSON.stringify({ ...line, acted })}\n`))
  }

  private write(act: () => void): void {
    writeOrThrowUsageError(this.file, 'name a writable folder with --out', act)
  }
}

/** An edited corpus file starts over. */
function buildKey(source: SuiteCase): string {
  return `${source.name} ${hashCase(source)}`
}
