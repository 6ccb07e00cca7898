import type { Dice } from '../dice.js'
import { drawBlock } from './blocks.js'
import { drawLink, drawPair, drawPredicate, listPairs } from './conditions.js'
import { type Construct, drawSome } from './constructs.js'
import {
  type Draft,
  exposeOuterColumns,
  generateUniqueAlias,
  listSql,
  type QueryTable,
  type Relation,
  recordFeature,
  shouldUse,
} from './draft.js'
import type { Operand } from './expressions.js'
import { isExact } from './functions/types.js'
import { drawPeer } from './operands.js'
import { addAlias } from './relations.js'
import { canUseSubquery, drawSubqueryTest } from './subqueries.js'

/** The most pairs of rows that a join may compare, unless it is on a key. */
const PAIRS_MAX = 25_000
const CORRELATED_PAIRS_MAX = 200

interface Sides {
  readonly left: Relation
  readonly right: Relation
  readonly depth: number
}

/** Returns undefined if the sides do not suit this kind of join. */
type Join = (draft: Draft, sides: Sides) => Relation | undefined

const JOINS: readonly (readonly [Construct, Join])[] = [
  ['inner-join', joinOn(['JOIN', 'INNER JOIN'])],
  ['left-join', joinOn(['LEFT JOIN', 'LEFT OUTER JOIN'])],
  ['right-join', joinOn(['RIGHT JOIN'])],
  ['full-join', joinOn(['FULL JOIN', 'FULL OUTER JOIN'])],
  ['semi-join', joinOn(['SEMI JOIN', 'ANTI JOIN'])],
  ['cross-join', joinCross],
  ['asof-join', joinAsOf],
  ['newer-join', joinNearest],
  ['newer-join', joinByType],
]

export function drawJoin(draft: Draft, sides: Sides): Relation | undefined {
  const enabled = JOINS.filter(([construct]) => shouldUse(draft, construct))
  const joined = enabled.length > 0 ? draft.dice.pick(enabled)[1](draft, sides) : undefined
  return joined ?? joinOn(['JOIN', 'LEFT JOIN'])(draft, sides)
}

function buildJoinRelation({ left, right }: Sides, kind: string, condition: string): Relation {
  const sql = `${left.sql} ${kind} ${right.sql}${condition}`
  if (/SEMI|ANTI/.test(kind)) return { ...(kind.includes('RIGHT') ? right : left), sql }
  // In a full join, unmatched rows of both sides can have all keys NULL.
  const keys =
    left.keys && right.keys && !kind.includes('FULL') ? [...left.keys, ...right.keys] : undefined
  return { sql, columns: [...left.columns, ...right.columns], keys, rows: countPairs(left, right) }
}

/** An empty side counts as one row, because an outer join keeps all rows of the other side. */
function countPairs(left: Relation, right: Relation): number {
  return Math.max(1, left.rows) * Math.max(1, right.rows)
}

function isSmall({ outer }: Draft, { left, right }: Sides): boolean {
  return countPairs(left, right) <= (outer.length > 0 ? CORRELATED_PAIRS_MAX : PAIRS_MAX)
}

function joinOn(kinds: readonly string[]): Join {
  return (draft, sides) => {
    const { left, right, depth } = sides
    const kind = draft.dice.pick(kinds)
    recordFeature(draft, `join-${kind.replace('INNER ', '').split(' ')[0]?.toLowerCase()}`)
    if (isSmall(draft, sides)) {
      const joined = buildJoinRelation(sides, kind, drawOn(draft, sides))
      const hasSubquery =
        /^(?:INNER )?JOIN/.test(kind) &&
        canUseSubquery(draft, joined, depth) &&
        draft.dice.chance(1, 4)
      return hasSubquery
        ? { ...joined, sql: `${joined.sql} AND ${drawSubqueryTest(draft, joined, depth)}` }
        : joined
    }
    const pairs = listPairs(left.columns, right.columns).filter(
      ([one, other]) => isUnique(left, [one]) || isUnique(right, [other]),
    )
    if (pairs.length === 0) return undefined
    const [one, other] = draft.dice.pick(pairs)
    const residual = draft.dice.chance(1, 3)
      ? ` AND ${drawLink(draft, left.columns, right.columns)}`
      : ''
    return {
      ...buildJoinRelation(sides, kind, ` ON ${one.sql} = ${other.sql}${residual}`),
      rows: left.rows + right.rows,
    }
  }
}

function drawOn(draft: Draft, { left, right }: Sides): string {
  const { dice } = draft
  const ranges = dice.chance(1, 10) && drawInequalities(left, right, dice)
  if (ranges) return ` ON ${ranges}`
  const terms = Array.from({ length: dice.pick([1, 1, 1, 1, 1, 2, 2, 3]) }, (_, at) =>
    at === 0 || dice.chance(1, 2)
      ? drawLink(draft, left.columns, right.columns)
      : drawPredicate(draft, dice.pick([left, right]).columns, 1),
  )
  return ` ON ${terms.join(dice.chance(1, 5) ? ' OR ' : ' AND ')}`
}

/** Two or more inequalities select a range join. */
function drawInequalities(left: Relation, right: Relation, dice: Dice): string {
  const pairs = drawSome(listPairs(left.columns, right.columns), dice.pick([2, 2, 3]), dice)
  return pairs
    .map((pair) => listSql(pair).join(dice.pick([' < ', ' <= ', ' <= ', ' >= ', ' >= ', ' > '])))
    .join(' AND ')
}

/** Joins two tables on inequalities. It is never an outer join, which can crash the IEJoin of DuckDB 1.5.6. */
export function drawRangeJoin(draft: Draft): Relation {
  const { dice, schema } = draft
  const read = (table: QueryTable) => addAlias(draft, table.name, table)
  const [left, right] = [read(dice.pick(schema.tables)), read(dice.pick(schema.tables))]
  const [sides, condition] = [{ left, right, depth: 0 }, drawInequalities(left, right, dice)]
  if (!condition || !isSmall(draft, sides)) return left
  return buildJoinRelation(
    sides,
    dice.pick(['JOIN', 'JOIN', 'SEMI JOIN', 'ANTI JOIN']),
    ` ON ${condition}`,
  )
}

function isUnique({ keys }: Relation, columns: readonly Operand[]): boolean {
  return keys?.every((key) => columns.some(({ sql }) => sql === key)) ?? false
}

/** A join that picks among tied rows exposes only the columns on which they tie. */
function restrictToTiedColumns(relation: Relation, columns: readonly Operand[]): Relation {
  return isUnique(relation, columns) ? relation : { ...relation, columns, keys: undefined }
}

function joinCross(draft: Draft, sides: Sides): Relation | undefined {
  if (!isSmall(draft, sides)) return undefined
  recordFeature(draft, 'join-cross')
  return buildJoinRelation(sides, 'CROSS JOIN', '')
}

function joinAsOf(draft: Draft, sides: Sides): Relation | undefined {
  const { dice } = draft
  const { left, right } = sides
  // DuckDB 1.5.6 fails with a fatal error on JSON.
  const ordered = right.columns.filter((column) => isExact(column) && column.type !== 'json')
  const pairs = listPairs(left.columns, ordered)
  if (pairs.length === 0) return undefined
  recordFeature(draft, 'join-asof')
  const used = Array.from({ length: dice.pick([1, 1, 2]) }, () => drawPair(pairs, dice))
  const terms = used.map(([one, other], at) => {
    const operators =
      at === 0 ? ['>=', '>=', '>', '<=', '<=', '<'] : ['=', '=', 'IS NOT DISTINCT FROM']
    return `${one.sql} ${dice.pick(operators)} ${other.sql}`
  })
  if (isSmall(draft, sides) && dice.chance(1, 6)) terms.push(drawPredicate(draft, left.columns, 0))
  const matched = used.map(([, other]) => other)
  // DuckDB 1.5.6 hangs in ASOF RIGHT and FULL joins with an empty left side.
  const kind = dice.pick(['', '', 'LEFT ', 'LEFT ', 'SEMI ', 'ANTI '])
  const visible = { ...sides, right: restrictToTiedColumns(right, matched) }
  return {
    ...buildJoinRelation(visible, `ASOF ${kind}JOIN`, ` ON ${terms.join(' AND ')}`),
    rows: left.rows + right.rows,
  }
}

function joinNearest(draft: Draft, sides: Sides): Relation | undefined {
  const { schema, dice } = draft
  const pairs = listPairs(sides.left.columns, sides.right.columns).filter((pair) =>
    pair.every(({ type }) => type === 'i32'),
  )
  if (!schema.swarm.sql?.syntax.has('nearest-join') || pairs.length === 0 || !isSmall(draft, sides))
    return undefined
  const [one, other] = dice.pick(pairs)
  // The fraction gives different values different distances.
  const by = `${dice.pick(['DISTANCE', 'SIMILARITY'])} abs(${one.sql} + 0.25 - ${other.sql})`
  const nearest = `${dice.pick(['', ' EXACT'])} NEAREST ${1 + dice.below(3)} BY ${by}`
  return buildJoinRelation(
    { ...sides, right: restrictToTiedColumns(sides.right, [other]) },
    dice.pick(['JOIN', 'LEFT JOIN']),
    nearest,
  )
}

function joinByType(draft: Draft, sides: Sides): Relation | undefined {
  if (!draft.schema.swarm.sql?.syntax.has('join-by-type') || !isSmall(draft, sides))
    return undefined
  const type = draft.dice.pick(['RIGHT_SEMI', 'RIGHT_ANTI', 'SEMI', 'ANTI', 'LEFT', 'INNER'])
  return buildJoinRelation(sides, `JOIN BY (TYPE ${type})`, drawOn(draft, sides))
}

export function drawLateralJoin(draft: Draft, left: Relation, depth: number): Relation {
  const { dice } = draft
  recordFeature(draft, 'join-lateral')
  const right = drawLateralSource(exposeOuterColumns(draft, left.columns), depth)
  const sides = { left, right, depth }
  if (countPairs(left, right) > PAIRS_MAX) return left
  if (dice.chance(1, 2)) return buildJoinRelation(sides, 'LEFT JOIN LATERAL', ' ON true')
  if (dice.chance(1, 2)) return buildJoinRelation(sides, 'CROSS JOIN LATERAL', '')
  return buildJoinRelation(sides, 'JOIN LATERAL', drawOn(draft, sides))
}

function drawLateralSource(draft: Draft, depth: number): Relation {
  const { dice, outer } = draft
  if (outer.length === 0 || !shouldUse(draft, 'unnest', 3)) {
    const block = drawBlock(draft, depth - 1)
    return addAlias(draft, `(${block.sql})`, block)
  }
  const [alias, first] = [generateUniqueAlias(draft), dice.pick(outer)]
  const isList = first.type.endsWith('[]')
  const list = isList ? first.sql : `[${first.sql}, ${drawPeer(draft, first, outer).sql}]`
  const value = { sql: `${alias}.x`, type: first.type.replace(/\[\]$/, ''), hasEdges: true }
  const position = { sql: `${alias}.n`, type: 'i64', hasEdges: false }
  return dice.chance(1, 2)
    ? { sql: `unnest(${list}) AS ${alias}(x)`, columns: [value], keys: undefined, rows: 3 }
    : {
        sql: `unnest(${list}) WITH ORDINALITY AS ${alias}(x, n)`,
        columns: [value, position],
        keys: [position.sql],
        rows: 3,
      }
}
