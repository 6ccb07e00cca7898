import { createHash } from 'node:crypto'
import { mapStatements, type Plan, statementsOf } from '../../core/plan.js'
import { ALL_VOLATILE } from '../../core/replicas.js'
import { loadCase } from './load.js'
import type { LoadedCase, LoadOptions } from './loaded-case.js'
import { type CaseStream, openCaseStream } from './stream/case-stream.js'
import type { StreamOptions } from './stream/records.js'

/**
 * Translation replaces clock and random defaults, so that the reference stores the same rows. That
 * would hide nodes that each evaluate them. This returns a second plan that keeps them and compares
 * only the nodes, or undefined if the input has none.
 */
export async function loadVolatileVariant(
  path: string,
  translated: LoadedCase,
  options: LoadOptions,
): Promise<Plan | undefined> {
  // Every replacement leaves a remark or a skipped statement.
  if (!translated.remarks?.length && translated.skipped.length === 0) return undefined
  const { plan } = (
    await loadCase(path, {
      ...options,
      keepsVolatile: true,
      isDuckDB: translated.isDuckDB,
      setup: translated.setup?.files,
      piped: translated.piped,
    })
  ).case
  const known = new Set(statementsOf(translated.case.plan).map(({ sql }) => sql))
  if (statementsOf(plan).every(({ sql }) => known.has(sql))) return undefined
  return {
    ...mapStatements(plan, (one) => !known.has(one.sql) && { ...one, mayReject: true }),
    volatileColumns: [ALL_VOLATILE],
  }
}

/** Does the same for a file that has been streamed. It reads the file again to see whether the two plans differ. */
export async function openVolatileStream(
  path: string,
  translated: CaseStream,
  options: StreamOptions,
): Promise<CaseStream | undefined> {
  if (translated.remarks().length === 0 && translated.skipped().length === 0) return undefined
  const open = (keepsVolatile: boolean) => openCaseStream(path, { ...options, keepsVolatile })
  const isSame =
    (await hashStatements(await open(false))) === (await hashStatements(await open(true)))
  return isSame ? undefined : open(true)
}

async function hashStatements(stream: CaseStream): Promise<string> {
  const hash = createHash('sha256')
  for await (const { steps } of stream.parts())
    for (const step of steps) if (step.kind === 'statement') hash.update(step.statement.sql)
  return hash.digest('hex')
}

export function nameVolatileVariant(name: string): string {
  return `${name} (volatile)`
}
