import type { FileNeeds } from '../../../cases/import/sqllogictest/convert.js'
import type { CorpusSource } from '../../../generate/corpus/source.js'

export interface LoadedSource extends CorpusSource {
  readonly needs: FileNeeds
  /** Test files and saved findings are complete as they are, so they neither get nor lend a schema. */
  readonly isSelfContained: boolean
  /** What is left out of the file. */
  readonly notes: readonly string[]
}
