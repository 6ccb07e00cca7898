import {
  findTable,
  type Mirror,
  Rejected,
  ROW_ID,
  selectMissing,
  type Tables,
  type TableVersion,
  Unmodelled,
  WRITE_ID,
} from './mirror.js'

/** The state at which a transaction started, its own state, and the newest committed state. */
interface ThreeWay<T> {
  readonly base: T
  readonly own: T
  readonly head: T
}

/**
 * Applies a transaction to the newest snapshot under snapshot isolation. The lake may report more conflicts than this does.
 * Throws Rejected only if no correct result exists.
 */
export async function mergeCommit(mirror: Mirror, states: ThreeWay<Tables>): Promise<Tables> {
  const merged = new Map(states.head)
  for (const id of states.base.keys()) if (!states.own.has(id)) merged.delete(id)
  for (const [id, own] of states.own) {
    const [base, head] = [states.base.get(id), states.head.get(id)]
    if (base === head) merged.set(id, own)
    else if (base && head && own !== base)
      merged.set(id, await mergeTable(mirror, { base, own, head }))
  }
  if ([...merged.values()].some((table) => findTable(merged, table) !== table))
    throw new Rejected('transaction', 'two transactions gave the same name to a table')
  return merged
}

async function mergeTable(mirror: Mirror, versions: ThreeWay<TableVersion>): Promise<TableVersion> {
  const { base, own, head } = versions
  const [ours, theirs] = [own.log.slice(base.log.length), head.log.slice(base.log.length)]
  const [isAltered, wasAltered] = [ours, theirs].map((log) =>
    log.some(({ kind }) => kind === 'alter'),
  )
  if (isAltered && wasAltered) throw new Unmodelled('two transactions altered the same table')
  const rows = await mergeRows(mirror, {
    base: await mirror.evolve(base.mirror, [...ours, ...theirs]),
    own: await mirror.evolve(own.mirror, theirs),
    head: await mirror.evolve(head.mirror, ours),
  })
  return {
    ...(own.name === base.name ? head : own),
    mirror: await mirror.copy((isAltered ? own : head).mirror, rows),
    layout: (own.layout === base.layout ? head : own).layout,
    log: [...head.log, ...ours],
  }
}

/** Returns a query for the merged rows. Both transactions may delete a row, but neither may update one that the other changed. */
async function mergeRows(mirror: Mirror, { base, own, head }: ThreeWay<string>): Promise<string> {
  const conflicts = await mirror.readCell(`SELECT count(*) FROM ${base} b
    LEFT JOIN ${own} o USING (${ROW_ID}) LEFT JOIN ${head} h USING (${ROW_ID})
    WHERE o.${WRITE_ID} IS DISTINCT FROM b.${WRITE_ID} AND h.${WRITE_ID} IS DISTINCT FROM b.${WRITE_ID}
      AND coalesce(o.${WRITE_ID}, h.${WRITE_ID}) IS NOT NULL`)
  if (conflicts !== '0') throw new Rejected('transaction', 'two transactions changed the same row')
  const removed = `(${selectMissing(base, own)})`
  return `${selectMissing(head, removed)} UNION ALL ${selectMissing(own, base)}`
}
