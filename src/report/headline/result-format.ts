import { formatSides, resolvePgTypeName } from './change-format.js'
import type { TypedFinding } from './headline-input.js'
import { listGroupTypes, nameTypes } from './scope.js'
import { addArticle, describeStatement, type Sentences } from './statement-format.js'
import { describeWrongValue } from './value-format.js'

/** Describes wrong rows or columns as the result of their statement. */
export function describeResult(finding: TypedFinding): Sentences {
  const { code, facts } = finding.mismatch
  const { expected, actual } = facts
  const say = (text: string) =>
    describeStatement(finding, (name, after) => `${name} ${text}${after}`)
  // Either of two protocol modes may be the wrong one.
  if (facts.modes) return say('gives different results in two protocol modes')
  if (code === 'wrong-value') return describeWrongValue(finding)
  if (code === 'wrong-order') return say(describeOrder(finding))
  if (code === 'lost-precision')
    return [`a column of type ${expected} is described without its precision`]
  if (expected === undefined || actual === undefined) return []
  const count = (unit: string) =>
    `${actual} ${unit}${actual === '1' ? '' : 's'} instead of ${expected}`
  switch (code) {
    case 'wrong-row-count':
      return say(`returns ${count('row')}`)
    case 'wrong-affected-rows':
      return say(`reports ${count('changed row')}`)
    case 'wrong-column-count':
      return say(`returns ${count('column')}`)
    case 'wrong-varying-value':
      return [...say(`returns ${actual} instead of ${expected}`), ...say('returns a wrong value')]
    case 'wrong-column-name':
      return [
        ...say(`names a column ${actual || '""'} instead of ${expected}`),
        ...say('returns a wrong column name'),
      ]
    case 'wrong-column-type':
    case 'wrong-type-modifier':
      return describeType(finding, expected, resolvePgTypeName(actual) ?? actual)
    default:
      return []
  }
}

function describeType(finding: TypedFinding, expected: string, actual: string): Sentences {
  // The case needs a function, so other columns of that type may be correct.
  const isComputed = Boolean(finding.sighting?.uses?.length) && !finding.scope
  const types = listGroupTypes(finding)
  return [
    ...(isComputed
      ? describeStatement(
          finding,
          (name) => `${name} describes ${addArticle(expected)} result as ${actual}`,
        )
      : []),
    ...nameTypes(types.length > 0 ? types : [expected]).map(
      (all) => `columns of type ${all} are described as ${actual}`,
    ),
  ]
}

/** Recognizes a single column whose only fault is that NULLs sort at the wrong end. */
function describeOrder({ mismatch }: TypedFinding): string {
  const [ours = [], theirs = []] = formatSides(mismatch).map((rows) => rows.split('\n').slice(1))
  const values = (rows: readonly string[]) => rows.filter((one) => one !== 'NULL').join('\n')
  const [right, said] = [ours, theirs].map((rows) =>
    rows[0] === 'NULL' ? 'first' : rows.at(-1) === 'NULL' && 'last',
  )
  const isMoved = right && said && right !== said && values(ours) === values(theirs)
  return isMoved ? `sorts NULLs ${said} instead of ${right}` : 'returns its rows in the wrong order'
}
