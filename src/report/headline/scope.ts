import { isSingleValueSelect } from '../../sql/one-value.js'
import { pluralize } from '../numbers.js'
import { shortenTypeName } from './change-format.js'
import type { TypedFinding } from './headline-input.js'

const NAMES_MAX = 4

/** The type of the wrong column, and those of the other findings in its group. */
export function listGroupTypes({ scope, mismatch }: TypedFinding): readonly string[] {
  return simplifyTypes([mismatch.facts.type ?? [], scope?.types ?? []].flat())
}

/** For a query of a single value: its type, and the other types with which it failed alike. */
export function listAffectedTypes(finding: TypedFinding): readonly string[] {
  const { sighting, status, symptom, symptoms } = finding
  if (!sighting || !isSingleValueSelect(sighting)) return []
  // An unconfirmed finding absorbs every similar mismatch, whatever its cause.
  const alike = symptoms.filter(
    ({ format }) => status !== 'unconfirmed' && format === symptom?.format,
  )
  const all = simplifyTypes([...sighting.types, ...alike.flatMap(({ type }) => type ?? [])])
  // Lists of an affected type would crowd out the rest.
  return all.filter((type, at) => at === 0 || !all.some((one) => type.startsWith(`${one}[`)))
}

function simplifyTypes(types: readonly string[]): readonly string[] {
  return [...new Set(types.map((type) => shortenTypeName(type).replace(' WITH TIME ZONE', 'TZ')))]
}

/** Lists types in each length, from all of them to `DATE and 5 others`. */
export function nameTypes(types: readonly string[]): readonly string[] {
  const names = simplifyTypes(types)
  return names.map((_, at) => formatNameList(names, Infinity, names.length - at))
}

export function formatNameList(
  names: readonly string[],
  lengthMax = Infinity,
  countMax = NAMES_MAX,
): string {
  const fits = (at: number) => at === 0 || names.slice(0, at + 1).join(', ').length <= lengthMax
  const first = names.slice(0, countMax).filter((_, at) => fits(at))
  const [shown, rest] = [first.join(', '), names.length - first.length]
  return rest > 0 ? `${shown} and ${pluralize(rest, 'other')}` : shown
}
