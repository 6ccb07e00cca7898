import { type Form, type Forms, vocabulary } from '../../../../workloads/queries/functions/forms.js'
import { CONSTANTS, literalOf, QUERY_TYPES } from '../../../../workloads/queries/functions/types.js'
import { contractChanges, formatProbeChanges } from '../../../probe/changes.js'
import { contractDocument, contractJson } from '../../../probe/contract/contract-document.js'
import { contractOf, printContract, readContract } from '../../../probe/contract/contract-file.js'
import { probeContract } from '../../../probe/contract/probe-contract.js'
import { probePage, probeText } from '../../../probe/document.js'
import { visible } from '../../../report/visible.js'
import { EXIT } from '../../exit.js'
import { noteLine } from '../../output/lines.js'
import { requireEvidence } from '../../output/verdict.js'
import { nextScope, version } from '../../surroundings.js'
import type { GivenFlags } from '../flags.js'
import { probe } from './probe.js'
import { applyClaim, claimFeatures } from './probe-claims.js'

/**
 * `goldeneye probe sql`: reports which DuckDB SQL the endpoint supports or, with --against, what
 * changed. Returns the exit code.
 */
export async function probeSql(flags: GivenFlags): Promise<number> {
  const { feature, against, output } = flags
  const before = against === undefined ? undefined : readContract(against)
  return probe(flags, async ({ reference, subject, profile, ...opened }) => {
    const { progress, print, write, hasColours } = opened
    const targets = { reference: reference.target, subject: subject.target }
    const report = await probeContract(
      { ...targets, profile, nextScope },
      {
        ...opened,
        names: feature,
        functionCalls,
        onFeature: ({ kind, name }, done, of) =>
          progress(`${done}/${of} features  ${kind} ${visible(name)}`, done === of),
      },
    )
    const claim = claimFeatures(report)
    const document = applyClaim(contractDocument(report), claim)
    const after = contractOf(report)
    write('html', () => probePage(document, version()))
    write('json', () => contractJson(report))
    if (report.ended === undefined) write('output', () => printContract(after))
    else if (output !== undefined)
      noteLine(`${output} was not written, because the probe is incomplete`)
    if (!before || report.ended !== undefined) {
      print(probeText(document, hasColours))
      return requireEvidence(EXIT[document.verdict], [claim], flags)
    }
    const all = contractChanges(before, after, report.features)
    const changes = all.filter((change) => feature === undefined || change.after !== undefined)
    const versions = `${visible(before.endpoint)} → ${visible(after.endpoint)}`
    print(formatProbeChanges(changes, `${against}: ${versions}`))
    const exitCode = changes.some(({ isWorse }) => isWorse) ? EXIT.findings : EXIT.agree
    return requireEvidence(exitCode, [claim], flags)
  })
}

const COLUMNS = ['x', 'y', 'z', 'w']
const ROWS = [0, 1, 2]

export function functionCalls(name: string): readonly string[] {
  const { scalars, collations, aggregates, windows } = vocabulary()
  const queries = (all: Forms, over = '') =>
    all.flatMap((forms) =>
      forms.filter((one) => one.name === name).map((form) => queryOf(form, over)),
    )
  return [
    ...queries([...scalars, ...collations, ...aggregates]),
    ...queries(windows, ' OVER (ORDER BY x)'),
  ]
}

function queryOf({ texts, holes }: Form, over: string): string {
  const types = holes.flatMap((key) => QUERY_TYPES.get(key) ?? [])
  const free = [...COLUMNS]
  const given = holes.map((key) => (QUERY_TYPES.has(key) ? free.shift() : CONSTANTS[key]?.[0]))
  const call = texts.map((text, at) => `${text}${given[at] ?? ''}`).join('')
  if (types.length === 0) return `SELECT ${call}${over} AS v FROM range(3) AS t(x)`
  const rows = ROWS.map((row) => {
    const values = types.map((type, at) => {
      return literalOf(type, type.usual[(row + at) % type.usual.length] ?? 'NULL')
    })
    return `(${values.join(', ')})`
  })
  const columns = COLUMNS.slice(0, types.length).join(', ')
  return `SELECT ${call}${over} AS v FROM (VALUES ${rows.join(', ')}) AS t(${columns})`
}
