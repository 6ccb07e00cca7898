import { accessSync, constants, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { createFileIfAbsent } from '../../../core/files/write-file.js'
import { shortHash } from '../../../core/short-hash.js'
import { writeOrThrowUsageError } from '../../../core/write-errors.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import { listSchemaSteps } from '../../../generate/corpus/schema.js'
import type { CorpusSource } from '../../../generate/corpus/source.js'
import { CaseSaver } from '../../../runner/guidance/case-saver.js'
import { NO_GUIDANCE } from '../../../runner/guidance/guidance-file.js'
import { Learned } from '../../../runner/guidance/learned.js'
import { type ObserveSettings, queryFunctionNames } from '../../../runner/observe.js'
import { isAbsent } from '../../../targets/absent.js'

const HINT = 'choose a different folder with --save-corpus'

interface SaveOptions {
  readonly sources: readonly CorpusSource[]
  readonly sides: Sides
  readonly settings: ObserveSettings
  readonly learned: Learned | undefined
}

/** Prepares the folder of `--save-corpus`. Throws UsageError if it is not writable. */
export function prepareSaveFolder(folder: string): void {
  writeOrThrowUsageError(folder, HINT, () => {
    mkdirSync(folder, { recursive: true })
    accessSync(folder, constants.W_OK)
  })
}

export async function openCaseSaver(
  folder: string,
  {
    sources,
    sides: { reference, subject },
    settings,
    learned = new Learned(NO_GUIDANCE),
  }: SaveOptions,
): Promise<CaseSaver> {
  // The hash keeps a repeated run from adding copies, and a different case from taking the same name.
  const write = (name: string, text: string): void => {
    const file = join(folder, `${name}-${shortHash(text, 6)}.case.sql`)
    writeOrThrowUsageError(file, HINT, () => createFileIfAbsent(file, text))
  }
  const functions = await queryFunctionNames(
    isAbsent(reference.facts) ? subject : reference,
    settings,
  )
  const originals = sources.map(({ plan, schema }) => ({
    ...plan,
    steps: [...listSchemaSteps(schema), ...plan.steps],
  }))
  return new CaseSaver(originals, { learned, functions, write })
}
