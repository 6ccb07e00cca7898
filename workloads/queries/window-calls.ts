import { type Aggregate, callOf, isExactForm } from './aggregates.js'
import { covers, type Draft, type Relation } from './draft.js'
import { scopeOf } from './expressions.js'
import { type Form, vocabulary } from './functions/forms.js'
import { isExact } from './functions/types.js'

const FRAMES = [
  '',
  '',
  ' ROWS BETWEEN 1 PRECEDING AND CURRENT ROW',
  ' ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING',
  ' ROWS BETWEEN 2 PRECEDING AND 1 FOLLOWING EXCLUDE CURRENT ROW',
  ' ROWS BETWEEN CURRENT ROW AND 3 FOLLOWING',
  ' GROUPS BETWEEN 1 PRECEDING AND 1 FOLLOWING',
  ' GROUPS BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW EXCLUDE TIES',
  ' RANGE BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW EXCLUDE GROUP',
]
/** Frames by the distance of values; the window must then have one numeric sort key. */
const DISTANCES = [
  ' RANGE BETWEEN 2 PRECEDING AND 3 FOLLOWING',
  ' RANGE BETWEEN 5 PRECEDING AND CURRENT ROW',
  ' RANGE BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING',
]
/** Functions that give tied rows the same value. */
const PEERS = [
  ['rank()', 'i64'],
  ['dense_rank()', 'i64'],
  ['count(*)', 'i64'],
  ['percent_rank()', 'f64'],
  ['cume_dist()', 'f64'],
] as const

/** They look for another row, which may be one whose value is not NULL. */
const OF_ANOTHER_ROW = /^(?:first_value|last_value|nth_value|lag|lead)$/

export interface WindowCall extends Aggregate {
  /** The WINDOW clause that the query then needs. */
  readonly clause: string
}

/** Draws a window function whose value is determined for each row. */
export function drawWindow(draft: Draft, from: Relation): WindowCall {
  const { dice } = draft
  const partition = partitionOf(draft, from)
  const sorted = dice.pick(from.columns.filter(isExact).concat(from.columns.slice(0, 1)))
  const direction = dice.pick(['', ' DESC', ' NULLS FIRST', ' DESC NULLS LAST'])
  if (!from.keys?.length) {
    covers(draft, 'window-peers')
    const [call, type] = dice.pick(PEERS)
    const over = windowed(draft, call, `${partition}ORDER BY ${sorted.sql}${direction}`)
    return { ...over, type, hasEdges: false, rule: undefined }
  }
  covers(draft, 'window-total')
  const form = drawForm(draft)
  const call = callOf(draft, form, scopeOf(from.columns))
  if (call === undefined || (form.name === 'fill' && from.keys.length > 1))
    return drawWindow(draft, from)
  const [key = ''] = from.keys
  const isAlone = from.keys.length === 1 && (form.name === 'fill' || dice.chance(1, 3))
  const order = isAlone ? key : [`${sorted.sql}${direction}`, ...from.keys].join(', ')
  const frame =
    form.name === 'fill' ? '' : dice.pick(isAlone && isNumber(from, key) ? DISTANCES : FRAMES)
  const type = form.isWide ? undefined : form.returns
  const over = windowed(
    draft,
    withNulls(draft, form, call),
    `${partition}ORDER BY ${order}${frame}`,
  )
  return { ...over, type, hasEdges: true, rule: undefined }
}

/** Some queries name their window and describe it in a clause of its own. */
function windowed(draft: Draft, call: string, window: string): Pick<WindowCall, 'sql' | 'clause'> {
  if (!draft.dice.chance(1, 4)) return { sql: `${call} OVER (${window})`, clause: '' }
  covers(draft, 'window-named')
  return { sql: `${call} OVER w`, clause: ` WINDOW w AS (${window})` }
}

function withNulls(draft: Draft, { name }: Form, call: string): string {
  if (!OF_ANOTHER_ROW.test(name) || draft.dice.chance(1, 2)) return call
  covers(draft, 'window-ignore-nulls')
  return `${call.slice(0, -1)} IGNORE NULLS)`
}

function drawForm(draft: Draft): Form {
  const { dice } = draft
  const { windows, aggregates } = vocabulary()
  for (;;) {
    const form = dice.pick(dice.pick(dice.chance(1, 2) ? windows : aggregates))
    if (windows.some(([first]) => first?.name === form.name) || isExactForm(form)) return form
  }
}

function partitionOf({ dice }: Draft, { columns }: Relation): string {
  const exact = columns.filter(isExact)
  return exact.length > 0 && dice.chance(1, 2) ? `PARTITION BY ${dice.pick(exact).sql} ` : ''
}

function isNumber({ columns }: Relation, key: string): boolean {
  return columns.some(({ sql, type }) => sql === key && (type === 'i32' || type === 'i64'))
}
