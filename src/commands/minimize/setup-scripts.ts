import { dirname, resolve } from 'node:path'
import { definesSchema, isSelfContained } from '../shared/inputs/schema-file.js'
import { listWordsOfDefinitions } from './coverage/gaps.js'
import type { MinimizedFile } from './minimize-files.js'

interface Script {
  readonly source: MinimizedFile
  readonly folder: string
  readonly isSchema: boolean
}

/** Finds the scripts that create what a case lacks, as `01_schema.sql` does for `02_queries.sql`. */
export class SetupScripts {
  /** Built on first use, because the cases of most corpora lack nothing. */
  private byCreatedName: ReadonlyMap<string, readonly Script[]> | undefined

  constructor(private readonly files: readonly MinimizedFile[]) {}

  /**
   * Returns the scripts in the case's folder that create the object. If none of them is a schema,
   * the schemas in other folders count too, because `run --corpus` runs the case after one of them.
   */
  find(name: string, { file }: MinimizedFile): readonly MinimizedFile[] {
    this.byCreatedName ??= indexByCreatedName(this.files)
    const scripts = this.byCreatedName.get(name) ?? []
    const folder = resolve(dirname(file))
    const hasOwnSchema = scripts.some((one) => one.folder === folder && one.isSchema)
    return scripts
      .filter((one) => one.folder === folder || (one.isSchema && !hasOwnSchema))
      .map(({ source }) => source)
  }
}

function indexByCreatedName(
  files: readonly MinimizedFile[],
): ReadonlyMap<string, readonly Script[]> {
  const index = new Map<string, Script[]>()
  for (const source of files) {
    if (!source.loaded || isSelfContained(source.loaded)) continue
    const { plan } = source.loaded.case
    const script = { source, folder: resolve(dirname(source.file)), isSchema: definesSchema(plan) }
    for (const name of new Set(listWordsOfDefinitions(plan))) {
      const scripts = index.get(name) ?? []
      scripts.push(script)
      index.set(name, scripts)
    }
  }
  return index
}
