import {
  findProbedTypesByName,
  PROBED_TYPES,
  type ProbedType,
} from '../../../workloads/smoke/values/types.js'
import { createOptionReader } from '../../config/options/resolve.js'
import { resolveSearch } from '../../config/search-settings.js'
import { resolveSides } from '../../config/settings.js'
import { formatBuild } from '../../core/build.js'
import { EXIT } from '../../core/exit-codes.js'
import { unknownNameError } from '../../core/nearest.js'
import { type CommandResult, requireEvidence } from '../../report/command-result.js'
import { pluralize } from '../../report/numbers.js'
import { escapeInvisible } from '../../report/visible.js'
import { readOwnBuild } from '../../targets/processes/own-build.js'
import { printProfileFile, readProfileFile } from '../../targets/profile/profile-file.js'
import { getBaseTypeName } from '../../values/types/duck-type.js'
import { diffProfiles, formatChangeCounts, formatProbeChanges } from './changes.js'
import { probePage, probeText } from './document.js'
import { learnProfile } from './learn.js'
import { probeMatrix } from './matrix.js'
import { buildMatrixDocument, formatMatrixJson } from './matrix-document.js'
import { type ProbeFlags, requireWireProtocol, runProbeCommand } from './probe.js'
import { buildTypesClaim, concludeProbe } from './probe-claims.js'
import { computeMatrixTotals } from './report.js'

function resolveProbedTypes({ type: names }: ProbeFlags): readonly ProbedType[] | undefined {
  const found = names?.flatMap((name) => {
    const types = findProbedTypesByName(name)
    if (types.length > 0) return types
    const known = PROBED_TYPES.flatMap(({ type }) => [type.name, getBaseTypeName(type)])
    const next = 'for example --type DATE, or --type LIST'
    throw unknownNameError('there is no type', name.toUpperCase(), known, next)
  })
  return found && [...new Set(found)]
}

/**
 * `goldeneye probe types`: compares every type with DuckDB, as a result and as a parameter.
 */
export async function probeTypes(flags: ProbeFlags): Promise<CommandResult> {
  requireWireProtocol(flags)
  const values = createOptionReader('probe types', flags)('values')
  const { seed } = resolveSearch({ seed: flags.seed }, resolveSides(flags).config)
  const types = resolveProbedTypes(flags)
  return runProbeCommand(flags, async ({ progress, print, write, hasColours, ...sides }) => {
    let comparisons = 0
    const report = await probeMatrix(sides, {
      ...sides,
      seed,
      values,
      types,
      onRow: (row, done, of) => {
        comparisons += computeMatrixTotals({ rows: [row] }).comparisons
        const counts = `${done}/${of} types, ${pluralize(comparisons, 'comparison')}`
        progress(`${counts}  ${escapeInvisible(row.type)}`, done === of)
      },
    })
    const claim = buildTypesClaim(report)
    const { document, result } = concludeProbe(buildMatrixDocument(report), claim)
    write('html', () => probePage(document, formatBuild(readOwnBuild())))
    write('jsonFile', () => formatMatrixJson(report))
    print(probeText(document, hasColours))
    return result
  })
}

/**
 * `goldeneye probe profile`: writes the endpoint's profile or, with --against, reports what
 * changed.
 */
export async function probeProfile(flags: ProbeFlags): Promise<CommandResult> {
  requireWireProtocol(flags)
  const types = resolveProbedTypes(flags)
  const before = flags.against === undefined ? undefined : readProfileFile(flags.against)
  return runProbeCommand(flags, async ({ progress, print, write, ...sides }) => {
    let probedCount = 0
    const after = await learnProfile({
      ...sides,
      base: sides.profile,
      types,
      onType: (type, done, of) => {
        probedCount = done
        progress(`${done}/${of} types  ${escapeInvisible(type)}`, done === of)
      },
    })
    write('output', () => printProfileFile(after))
    if (!before) {
      if (flags.output === undefined) print(printProfileFile(after))
      return {
        exitCode: EXIT.agree,
        conclusion: `wrote a profile with ${pluralize(probedCount, 'type')} to ${flags.output ?? 'stdout'}`,
      }
    }
    const shared = Object.entries(before.types).filter(([name]) => !types || name in after.types)
    const changes = diffProfiles({ ...before, types: Object.fromEntries(shared) }, after)
    print(formatProbeChanges(changes))
    const conclusion = `${formatChangeCounts(changes)} since ${flags.against}: ${before.endpoint} → ${after.endpoint}`
    const claim = {
      what: `the profile of ${sides.subject.target.facts.name} is unchanged`,
      unit: 'type',
      asked: (types ?? PROBED_TYPES).length,
      verified: probedCount,
    }
    const exitCode = changes.length > 0 ? EXIT.findings : EXIT.agree
    return requireEvidence({ exitCode, conclusion, claims: [claim] })
  })
}
