import { parseCount } from '../../../config/duration.js'
import { resolveSearch, resolveSides } from '../../../config/settings.js'
import { unknownNameError } from '../../../model/nearest.js'
import { formatProbeChanges, profileChanges } from '../../../probe/changes.js'
import { probePage, probeText } from '../../../probe/document.js'
import { learnProfile } from '../../../probe/learn.js'
import { probeMatrix } from '../../../probe/matrix.js'
import { matrixDocument, matrixJson } from '../../../probe/matrix-document.js'
import { totalsOf } from '../../../probe/report.js'
import { PROBED_TYPES, type ProbedType, probedTypesNamed } from '../../../probe/values/types.js'
import { plural } from '../../../report/numbers.js'
import { visible } from '../../../report/visible.js'
import { printProfileFile, readProfileFile } from '../../../targets/profile/profile-file.js'
import { typeKey } from '../../../types/duck-type.js'
import { EXIT } from '../../exit.js'
import { requireEvidence } from '../../output/verdict.js'
import { version } from '../../surroundings.js'
import type { GivenFlags } from '../flags.js'
import { probe, requireWireProtocol } from './probe.js'
import { applyClaim, claimTypes } from './probe-claims.js'

function probedTypes({ type: names }: GivenFlags): readonly ProbedType[] | undefined {
  const found = names?.flatMap((name) => {
    const types = probedTypesNamed(name)
    if (types.length > 0) return types
    const known = PROBED_TYPES.flatMap(({ type }) => [type.name, typeKey(type)])
    const next = 'for example --type DATE, or --type LIST'
    throw unknownNameError('there is no type', name.toUpperCase(), known, next)
  })
  return found && [...new Set(found)]
}

const VALUES_DEFAULT = '20'

/**
 * `goldeneye probe types`: compares every type with DuckDB, as a result and as a parameter. Returns
 * the exit code.
 */
export async function probeTypes(flags: GivenFlags): Promise<number> {
  requireWireProtocol(flags)
  const values = parseCount(flags.values ?? VALUES_DEFAULT, '--values', { min: 0 })
  const { seed } = resolveSearch({ seed: flags.seed }, resolveSides(flags).config)
  const types = probedTypes(flags)
  return probe(flags, async ({ progress, print, write, hasColours, ...sides }) => {
    let comparisons = 0
    const report = await probeMatrix(sides, {
      ...sides,
      seed,
      values,
      types,
      onRow: (row, done, of) => {
        comparisons += totalsOf({ rows: [row] }).comparisons
        const counts = `${done}/${of} types, ${plural(comparisons, 'comparison')}`
        progress(`${counts}  ${visible(row.type)}`, done === of)
      },
    })
    const claim = claimTypes(report)
    const document = applyClaim(matrixDocument(report), claim)
    write('html', () => probePage(document, version()))
    write('json', () => matrixJson(report))
    print(probeText(document, hasColours))
    return requireEvidence(EXIT[document.verdict], [claim], flags)
  })
}

/**
 * `goldeneye probe profile`: writes the endpoint's profile or, with --against, reports what
 * changed. Returns the exit code.
 */
export async function probeProfile(flags: GivenFlags): Promise<number> {
  requireWireProtocol(flags)
  const types = probedTypes(flags)
  const before = flags.against === undefined ? undefined : readProfileFile(flags.against)
  return probe(flags, async ({ progress, print, write, ...sides }) => {
    let probedCount = 0
    const after = await learnProfile({
      ...sides,
      base: sides.profile,
      types,
      onType: (type, done, of) => {
        probedCount = done
        progress(`${done}/${of} types  ${visible(type)}`, done === of)
      },
    })
    write('output', () => printProfileFile(after))
    if (!before) {
      if (flags.output === undefined) print(printProfileFile(after))
      return EXIT.agree
    }
    const shared = Object.entries(before.types).filter(([name]) => !types || name in after.types)
    const changes = profileChanges({ ...before, types: Object.fromEntries(shared) }, after)
    const versions = `${visible(before.endpoint)} → ${visible(after.endpoint)}`
    print(formatProbeChanges(changes, `${flags.against}: ${versions}`))
    const claim = {
      what: `the profile of ${sides.subject.target.facts.name} is unchanged`,
      unit: 'type',
      asked: (types ?? PROBED_TYPES).length,
      verified: probedCount,
    }
    return requireEvidence(changes.length > 0 ? EXIT.findings : EXIT.agree, [claim], flags)
  })
}
