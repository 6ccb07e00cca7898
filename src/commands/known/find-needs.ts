import { resolveSearch } from '../../config/search-settings.js'
import { resolveSides } from '../../config/settings.js'
import { findRootCause } from '../../core/diagnosis.js'
import { TargetLost, UsageError } from '../../core/errors.js'
import { hasFaultSteps } from '../../core/fault-step.js'
import { unlabelCombinations } from '../../core/plan.js'
import { dropMarks } from '../../generate/variations/remove.js'
import { pluralize } from '../../report/numbers.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { type BothSides, withBothSides } from '../../runner/lifecycle/both-sides.js'
import { duckdbGrammar } from '../../targets/duckdb/grammar.js'
import { buildSystematicMatch } from '../../triage/excuse/known/systematic-match.js'
import { buildFindingDifferenceKey } from '../../triage/group/finding.js'
import { findRecordedMismatch } from '../../triage/group/unreduced.js'
import { triageAlone } from '../../triage/triage-alone.js'
import { applyOriginalTargets } from '../shared/inputs/one-case.js'
import type { CommandOptions } from '../shared/options.js'
import { AlikeSearch, mayHaveAlike } from './find-alike.js'
import type { ObservedDifference } from './known-case.js'

/** A finding with the file of its case. */
export interface NamedDifference {
  readonly file: string
  readonly found: ObservedDifference
  /** False if its run was told not to reduce, or saw the server crash, which a rerun might repeat. */
  readonly mayRerun: boolean
}

/**
 * Finds out on the server what each finding needs, where its run had no time for that. Otherwise its entry would cover only
 * the statement that happened to meet the bug. Returns the differences that it has improved, by file.
 */
export async function findNeeds(
  all: readonly NamedDifference[],
  asked: CommandOptions<'known add'>,
): Promise<ReadonlyMap<string, ObservedDifference>> {
  const done = new Map<string, ObservedDifference>()
  const open = all.filter(
    ({ found, mayRerun }) => mayRerun && (needsReduction(found) || mayHaveAlike(found)),
  )
  const { timeout, reduceBudget, quiet } = asked
  const { reduceBudgetMs } = resolveSearch(
    { timeout, reduceBudget, seed: '0' },
    resolveSides(asked).config,
  )
  if (open.length === 0 || reduceBudgetMs === 0) return done
  try {
    const { config, ...specs } = resolveSides(
      applyOriginalTargets(
        open.map(({ file }) => file),
        asked,
      ),
    )
    const { timeoutMs } = resolveSearch({ timeout, seed: '0' }, config)
    await withBothSides({ ...specs, timeoutMs, isQuiet: true }, async (both) => {
      const search = new AlikeSearch(both)
      const { name } = both.opened.sides.subject.facts
      for (const [at, { file, found }] of open.entries()) {
        const id = found.case.header.finding
        if (!quiet)
          printStderrLine(`finding out what ${id} needs on ${name} (${at + 1} of ${open.length})`)
        const reduced =
          (needsReduction(found) && (await reduce(found, both, reduceBudgetMs))) || found
        done.set(file, reduced)
        done.set(file, { ...reduced, ...(await search.find(reduced)) })
      }
    })
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof TargetLost)) throw error
    const left = pluralize(open.length - done.size, 'finding')
    printStderrLine(
      `${left} could not be rerun, so the same bug may return in another statement: ${error.message}`,
    )
  }
  return done
}

/** Hangs, faults and concurrent clients are too slow to repeat. */
function needsReduction({
  isMinimal,
  request,
  sighting,
  case: { plan },
}: ObservedDifference): boolean {
  const isGeneral = request !== undefined || buildSystematicMatch(sighting) !== undefined
  return !(
    isMinimal ||
    isGeneral ||
    sighting.kind === 'hang' ||
    plan.clients ||
    hasFaultSteps(plan)
  )
}

/** Returns undefined if the finding does not reproduce. */
async function reduce(
  found: ObservedDifference,
  { opened: { sides }, investigation, tryCase }: BothSides,
  reduceBudgetMs: number,
): Promise<ObservedDifference | undefined> {
  const { header } = found.case
  const trial = await tryCase(found.case)
  const waiting = findRecordedMismatch(found.case, trial, sides)
  // Another server, or another build, may fail in another way.
  if (waiting?.difference.key.shows !== found.sighting.shows) return undefined
  const from = header.from ?? { workload: 'known', seed: '0', index: 0 }
  const how = { ...investigation, reduceBudgetMs, grammar: duckdbGrammar, confirm: 1 }
  const result = await triageAlone({ ...waiting, from }, sides, how)
  if (result?.kind !== 'finding' || result.status === 'unconfirmed' || !result.reduction)
    return undefined
  const { write, mismatch, request, reduction } = result
  const cause = found.isUpgrade ? undefined : findRootCause(result.attribution)
  if (found.cause !== undefined && found.cause !== cause) return undefined
  return {
    ...found,
    case: {
      header: { ...result.case.header, from: header.from },
      plan: dropMarks(unlabelCombinations(result.case.plan)),
    },
    sighting: buildFindingDifferenceKey(result, sides),
    stepIndex: mismatch.stepIndex,
    isMinimal: reduction.minimal,
    writeIndex: reduction.minimal || write?.effect ? write?.stepIndex : undefined,
    writeEffect: write?.effect,
    hasRightRows: result.status === 'confirmed' && reduction.minimal && !write,
    cause,
    request,
  }
}
