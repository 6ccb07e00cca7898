import { getCaseDisplayName } from '../../cases/import/load.js'
import { createOptionReader } from '../../config/options/resolve.js'
import { resolveReportsFolder } from '../../config/settings.js'
import { parseTargetSpec, type TargetSpec, toDuckDBTargetName } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { EXIT } from '../../core/exit-codes.js'
import { formatCommand } from '../../core/launcher.js'
import { mismatchesIn } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { explainUnparsableCase } from '../../execute/both-sides/unreadable.js'
import { sumBy, UNSENT_STATEMENT } from '../../report/case-tables.js'
import { type CommandResult, requireEvidence } from '../../report/command-result.js'
import type { Claim } from '../../report/events.js'
import { createPrinter } from '../../report/terminal/printer.js'
import { countStatements } from '../../runner/events/case-events.js'
import { type BothSides, withBothSides } from '../../runner/lifecycle/both-sides.js'
import { getDuckDBCacheFolder } from '../../runner/open-targets/duckdb-side.js'
import { getBundledDuckDBVersion } from '../../runner/open-targets/own-version.js'
import { listAvailableVersions } from '../../targets/duckdb/other-versions.js'
import { KnownDifferences } from '../../triage/excuse/known/known-differences.js'
import {
  createChangesSearch,
  findVersionChanges,
} from '../replay/version-changes/report-changes.js'
import { compareVersions } from '../replay/version-changes/silent-changes.js'
import { loadOnlyCase } from '../shared/inputs/one-case.js'
import type { CommandOptions } from '../shared/options.js'

export type BisectFlags = CommandOptions<'bisect'>

type DuckDBSpec = Extract<TargetSpec, { kind: 'duckdb' }>

/**
 * `goldeneye bisect <case>`: finds the first DuckDB version whose results differ from --from.
 * The exit code is 1 if there is one.
 */
export async function bisectVersions(word: string, flags: BisectFlags): Promise<CommandResult> {
  const { loaded } = await loadOnlyCase(word, {
    ...flags,
    reports: resolveReportsFolder(flags),
  })
  const { case: whole, lines } = loaded
  const timeoutMs = createOptionReader('bisect', flags)('timeout')
  const versions = await listVersionRange(flags)
  const [from] = versions as [DuckDBSpec]
  const say = createPrinter(flags).progress
  const trials = new Map<DuckDBSpec, Trial>()
  const comparedWith = <T>(version: DuckDBSpec, work: (both: BothSides) => Promise<T>) => {
    const specs = { reference: from, subject: version, passwords: new Map(), isQuiet: flags.quiet }
    return withBothSides({ ...specs, timeoutMs }, work)
  }
  const found = await findFirstChanged(versions, async (version) => {
    const trial = await comparedWith(version, ({ tryCase }) => tryCase(whole))
    trials.set(version, trial)
    const isOther = hasMismatch(trial)
    say(`${version.name} ${isOther ? 'returns different results' : 'returns the same results'}`)
    return isOther
  })
  const last = versions.at(-1)
  const unreadable = [...trials.values()].flatMap(
    ({ evidence }) => explainUnparsableCase(evidence) ?? [],
  )[0]
  const name = getCaseDisplayName(word)
  if (found === undefined && unreadable !== undefined)
    return { exitCode: EXIT.inconclusive, conclusion: `${name}: ${unreadable}` }
  if (found === undefined)
    return requireEvidence({
      exitCode: EXIT.agree,
      conclusion: `${last?.name} returns the same results as ${from.name}`,
      claims: [...trials].map(([version, trial]) => buildStatementsClaim(version.name, trial)),
    })
  const [before, first] = versions.slice(found - 1, found + 1) as [DuckDBSpec, DuckDBSpec]
  const trial = trials.get(first) as Trial
  const known = new KnownDifferences([])
  const changes = await comparedWith(first, (both) =>
    findVersionChanges(whole.plan, createChangesSearch({ ...both, known }), lines),
  )
  return {
    exitCode: EXIT.findings,
    conclusion: `${first.name} is the first version with different results; ${before.name} still matches ${from.name}`,
    rows: [
      ['changes', changes.map(({ because }) => because)],
      ['final state', listFinalStateMismatches(trial).map(({ summary }) => summary)],
    ],
    next: formatCommand('replay', name, '--reference', before.name, '--subject', first.name),
  }
}

/** A statement that fails to bind on both versions did not run, so it does not count as verified. */
function buildStatementsClaim(version: string, { evidence }: Trial): Claim {
  const { statements, executedOnBoth, failedOnBoth, failures } = countStatements(evidence)
  return {
    what: `${version} gives the same results`,
    unit: 'statement',
    asked: statements,
    verified:
      executedOnBoth +
      failedOnBoth -
      sumBy(failures, ({ what, count }) => (what === UNSENT_STATEMENT ? 0 : count)),
    shareMin: 0.5,
    because: failures[0]?.because,
    next: 'make the case create everything that its statements need',
  }
}

function hasMismatch({ verdicts }: Trial): boolean {
  return verdicts.some(({ verdict }) => verdict.kind === 'mismatch')
}

/** Mismatches in the final state, which belong to no single statement. */
function listFinalStateMismatches({ verdicts }: Trial) {
  return verdicts
    .flatMap(({ verdict }) => mismatchesIn(verdict))
    .filter(({ stepIndex }) => stepIndex === undefined)
}

/**
 * The versions from --from to --to, inclusive. If --from is a library path, its version is unknown
 * and only the two ends are returned.
 */
async function listVersionRange({ from, to }: BisectFlags): Promise<readonly DuckDBSpec[]> {
  const known = [...(await listAvailableVersions(getDuckDBCacheFolder()))].sort(compareVersions)
  const first = parseDuckDBVersion(from ?? known[0] ?? getBundledDuckDBVersion(), '--from')
  const last = parseDuckDBVersion(to ?? getBundledDuckDBVersion(), '--to')
  const isBetween = (version: string) =>
    first.version !== undefined &&
    compareVersions(first.version, version) < 0 &&
    (last.version === undefined || compareVersions(version, last.version) < 0)
  if (first.version && last.version && compareVersions(first.version, last.version) >= 0)
    throw new UsageError(
      `--from ${first.version} is not older than --to ${last.version}`,
      'name the older version with --from',
    )
  const between = known.filter(isBetween).map((version) => parseDuckDBVersion(version, '--from'))
  return [first, ...between, last]
}

function parseDuckDBVersion(text: string, flag: string): DuckDBSpec {
  const spec = parseTargetSpec(toDuckDBTargetName(text), flag)
  if (spec.kind === 'duckdb') return spec
  throw new UsageError(
    `${flag} "${text}" is not a DuckDB version`,
    'write a version such as 1.4.4, or the path of a libduckdb.so',
  )
}

/**
 * Bisects to the index of the first item that differs from item 0. Returns undefined if the last
 * item does not differ.
 */
export async function findFirstChanged<T>(
  items: readonly T[],
  differs: (item: T) => Promise<boolean>,
): Promise<number | undefined> {
  let changed = items.length - 1
  const last = items[changed]
  if (changed < 1 || last === undefined || !(await differs(last))) return undefined
  let same = 0
  while (changed - same > 1) {
    const middle = Math.floor((same + changed) / 2)
    if (await differs(items[middle] as T)) changed = middle
    else same = middle
  }
  return changed
}
