import { nextScope } from '../../config/surroundings.js'
import { formatBuild } from '../../core/build.js'
import { EXIT } from '../../core/exit-codes.js'
import {
  type Form,
  type Forms,
  getSharedVocabulary,
} from '../../generate/queries/functions/forms.js'
import {
  CONSTANTS,
  formatCastLiteral,
  QUERY_TYPES,
} from '../../generate/queries/functions/types.js'
import { type CommandResult, requireEvidence } from '../../report/command-result.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { escapeInvisible } from '../../report/visible.js'
import { readOwnBuild } from '../../targets/processes/own-build.js'
import { diffContracts, formatChangeCounts, formatProbeChanges } from './changes.js'
import { buildContractDocument, formatContractJson } from './contract/contract-document.js'
import { buildContractFile, printContract, readContract } from './contract/contract-file.js'
import { probeContract } from './contract/probe-contract.js'
import { probePage, probeText } from './document.js'
import { type ProbeFlags, runProbeCommand } from './probe.js'
import { buildFeaturesClaim, concludeProbe } from './probe-claims.js'

/**
 * `goldeneye probe sql`: reports which DuckDB SQL the endpoint supports or, with --against, what
 * changed.
 */
export async function probeSql(flags: ProbeFlags): Promise<CommandResult> {
  const { feature, against, output } = flags
  const before = against === undefined ? undefined : readContract(against)
  return runProbeCommand(flags, async ({ reference, subject, profile, ...opened }) => {
    const { progress, print, write, hasColours } = opened
    const targets = { reference: reference.target, subject: subject.target }
    const report = await probeContract(
      { ...targets, profile, nextScope },
      {
        ...opened,
        names: feature,
        functionCalls: buildFunctionCallQueries,
        onFeature: ({ kind, name }, done, of) =>
          progress(`${done}/${of} features  ${kind} ${escapeInvisible(name)}`, done === of),
      },
    )
    const claim = buildFeaturesClaim(report)
    const { document, result } = concludeProbe(buildContractDocument(report), claim)
    const after = buildContractFile(report)
    write('html', () => probePage(document, formatBuild(readOwnBuild())))
    write('jsonFile', () => formatContractJson(report))
    if (report.ended === undefined) write('output', () => printContract(after))
    else if (output !== undefined)
      printStderrLine(`${output} was not written, because the probe is incomplete`)
    if (!before || report.ended !== undefined) {
      print(probeText(document, hasColours))
      return result
    }
    const all = diffContracts(before, after, report.features)
    const changes = all.filter((change) => feature === undefined || change.after !== undefined)
    print(formatProbeChanges(changes))
    const conclusion = `${formatChangeCounts(changes)} since ${against}: ${before.endpoint} → ${after.endpoint}`
    const exitCode = changes.some(({ isWorse }) => isWorse) ? EXIT.findings : EXIT.agree
    return requireEvidence({ exitCode, conclusion, claims: [claim] })
  })
}

const COLUMNS = ['x', 'y', 'z', 'w']
const ROWS = [0, 1, 2]

function buildFunctionCallQueries(name: string): readonly string[] {
  const { scalars, collations, aggregates, windows } = getSharedVocabulary()
  const queries = (all: Forms, over = '') =>
    all.flatMap((forms) =>
      forms.filter((one) => one.name === name).map((form) => buildCallQuery(form, over)),
    )
  return [
    ...queries([...scalars, ...collations, ...aggregates]),
    ...queries(windows, ' OVER (ORDER BY x)'),
  ]
}

function buildCallQuery({ texts, holes }: Form, over: string): string {
  const types = holes.flatMap((key) => QUERY_TYPES.get(key) ?? [])
  const free = [...COLUMNS]
  const given = holes.map((key) => (QUERY_TYPES.has(key) ? free.shift() : CONSTANTS[key]?.[0]))
  const call = texts.map((text, at) => `${text}${given[at] ?? ''}`).join('')
  if (types.length === 0) return `SELECT ${call}${over} AS v FROM range(3) AS t(x)`
  const rows = ROWS.map((row) => {
    const values = types.map((type, at) => {
      return formatCastLiteral(type, type.usual[(row + at) % type.usual.length] ?? 'NULL')
    })
    return `(${values.join(', ')})`
  })
  const columns = COLUMNS.slice(0, types.length).join(', ')
  return `SELECT ${call}${over} AS v FROM (VALUES ${rows.join(', ')}) AS t(${columns})`
}
