import type { OmittedForeignKey } from '../../../cases/import/loaded-case.js'
import type { FileNeeds } from '../../../cases/import/sqllogictest/convert.js'
import type { CorpusSource } from '../../../generate/corpus/source.js'
import type { Steps } from '../../../generate/corpus/steps.js'

export interface LoadedSource extends CorpusSource {
  readonly needs: FileNeeds
  /** Test files and saved findings are complete as they are, so they neither get nor lend a schema. */
  readonly isSelfContained: boolean
  /** It is a migration folder. */
  readonly isFolder: boolean
  /** Another file needs it. */
  readonly isSetup: boolean
  readonly isStreamed: boolean
  /** The steps of the other files that it needs. */
  readonly setup: Steps
  readonly foreignKeys: readonly OmittedForeignKey[]
  /** The line of each statement, by its `sourceIndex`. */
  readonly lines: readonly number[]
  /** The number of statements that translation dropped. */
  readonly skippedCount: number
  /** The settings of extensions that translation dropped. */
  readonly skippedSettings: readonly { readonly name: string; readonly reason: string }[]
  /** What is left out of the file. */
  readonly notes: readonly string[]
}
