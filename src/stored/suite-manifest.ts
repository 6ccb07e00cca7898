import { z } from 'zod'

const storedSchema = z.looseObject({
  skipped: z.record(z.string(), z.unknown()),
  cases: z.record(z.string(), z.looseObject({})),
})

/** The skipped statements of a file, listed like a skipped case. The loader reports them on every run. */
const SKIPPED_STATEMENTS = / \(part \d+\)$/

/** The copy of a corpus file ends in the hash of its path. The cases derived from it have a suffix. */
const CORPUS_COPY = /^corpus\/(?!.*-(?:volatile|part\d+)$)/

/** Converts the JSON of any suite's manifest to the current form. Invalid input is left for the reader to reject. */
export function migrateManifest(json: unknown): unknown {
  const { data: stored } = storedSchema.safeParse(json)
  if (!stored) return json
  const skipped = Object.entries(stored.skipped).filter(([name]) => !SKIPPED_STATEMENTS.test(name))
  const cases = Object.entries(stored.cases).map(([name, entry]) => [
    name,
    {
      checks: 0,
      // A copy without a source is the file's case as it was, so both have the same hash.
      ...(CORPUS_COPY.test(name) && { source: { hash: entry.hash, skipped: {} } }),
      ...entry,
    },
  ])
  return {
    // Without this field, DuckLake cases were recorded against a file catalog.
    prefersPostgresCatalog: false,
    ...stored,
    skipped: Object.fromEntries(skipped),
    cases: Object.fromEntries(cases),
  }
}
