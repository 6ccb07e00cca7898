import {
  asBatch,
  asExtended,
  asPipeline,
  asPrepared,
  asSimpleQuery,
  withBinaryParameters,
  withBinaryResults,
  withLiterals,
  withMessages,
  withParameters,
  withRowLimit,
} from './delivery.js'
import { renameColumn, renameTables } from './names.js'
import { leaveOut, rollBack, sendTwice } from './sequence.js'
import { respell, respellNames } from './text.js'
import type { Variation, VariationGroup } from './variation.js'

/** A driver that reuses a statement sends only the part after the first Sync. */
const DRIVER_MESSAGES = ['PBE', 'PDBE', 'PBDHE', 'PDHBE', 'PSBDE', 'PDSBE', 'PDSBDE', 'PDSBSE']

/** Every way to vary a case, in the order in which they are applied. */
// biome-ignore format: One variation per line.
export const VARIATION_GROUPS: readonly VariationGroup[] = [
  { axis: 'route', percent: 100, values: [
    { name: 'leader', phrase: 'through the leader' },
    { name: 'follower', phrase: 'through a follower' },
  ] },
  { axis: 'company', percent: 25, values: [
    { name: 'catalog-column', phrase: 'with a column named relname', ...renameColumn('relname') },
    { name: 'catalog-table', phrase: 'with a table named pg_type', ...renameTables('pg_type') },
  ] },
  { axis: 'sequence', percent: 25, values: [
    { name: 'left-out', phrase: 'with a statement left out', ...leaveOut },
    { name: 'twice', phrase: 'with a statement sent twice', ...sendTwice },
    { name: 'rollback', phrase: 'with ROLLBACK instead of COMMIT', weight: 3, ...rollBack },
  ] },
  { axis: 'company', percent: 10, values: [
    { name: 'function-beside', phrase: 'with version() in the statement', ...respell('function-beside') },
    { name: 'catalog-alias', phrase: 'with the alias pg_class', ...respell('catalog-alias') },
  ] },
  { axis: 'text', percent: 25, values: [
    { name: 'leading-comment', phrase: 'with a leading comment', ...respell('leading-comment') },
    { name: 'leading-line-comment', phrase: 'with a leading line comment', ...respell('leading-line-comment') },
    { name: 'block-comment', phrase: 'with a comment after the first word', ...respell('block-comment') },
    { name: 'line-comment', phrase: 'with a line comment after the first word', ...respell('line-comment') },
    { name: 'trailing-comment', phrase: 'with a trailing comment', ...respell('trailing-comment') },
    { name: 'leading-whitespace', phrase: 'with leading whitespace', ...respell('leading-whitespace') },
    { name: 'trailing-whitespace', phrase: 'with trailing whitespace', ...respell('trailing-whitespace') },
    { name: 'final-semicolon', phrase: 'with a final semicolon', ...respell('final-semicolon') },
    { name: 'lower-keywords', phrase: 'with lowercase keywords', ...respell('lower-keywords') },
    { name: 'upper-names', phrase: 'with uppercase names', weight: 2, ...respellNames('upper') },
    { name: 'quoted-names', phrase: 'with other quoting', ...respellNames('quote') },
    { name: 'synonyms', phrase: 'with a synonym', weight: 2, ...respell('synonyms') },
    { name: 'optional-keywords', phrase: 'with other optional keywords', weight: 2, ...respell('optional-keywords') },
  ] },
  { axis: 'delivery', percent: 50, values: [
    { name: 'simple', phrase: 'as a simple query', ...asSimpleQuery },
    { name: 'batch', phrase: 'in a batch', ...asBatch },
    { name: 'extended', phrase: 'in the extended protocol', weight: 8, ...asExtended },
  ] },
  { axis: 'delivery', percent: 60, values: [
    { name: 'prepared', phrase: 'as a named prepared statement', weight: 10, ...asPrepared },
    { name: 'pipeline', phrase: 'in a pipeline', weight: 5, ...asPipeline },
    ...DRIVER_MESSAGES.map(withMessages),
  ] },
  { axis: 'delivery', percent: 40, values: [
    { name: 'literals', phrase: 'with literals', ...withLiterals },
    { name: 'typed-parameters', phrase: 'with typed parameters', weight: 2, ...withParameters('typed') },
    { name: 'untyped-parameters', phrase: 'with untyped parameters', weight: 2, ...withParameters('untyped') },
  ] },
  { axis: 'delivery', percent: 35, values: [
    { name: 'binary-parameters', phrase: 'with binary parameters', ...withBinaryParameters },
  ] },
  { axis: 'delivery', percent: 50, values: [
    { name: 'binary-results', phrase: 'with binary results', ...withBinaryResults },
  ] },
  { axis: 'delivery', percent: 33, values: [
    { name: 'row-limit', phrase: 'with a row limit', ...withRowLimit },
  ] },
]

export const VARIATIONS: readonly Variation[] = VARIATION_GROUPS.flatMap(({ values }) => values)

/** The values after `extended` all use that protocol. */
export function listImplied(value: Variation): readonly string[] {
  const extendedAt = VARIATIONS.findIndex(({ name }) => name === 'extended')
  return VARIATIONS.indexOf(value) > extendedAt && !value.isUsual ? ['extended'] : []
}
