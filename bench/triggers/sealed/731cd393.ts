import type { Executed, Table, Trigger } from '../trigger.js'

const VIEW = /^(?:CREATE|DROP) (?:OR REPLACE )?VIEW (?:IF (?:NOT )?EXISTS )?(\S+(?: \. \S+)*)/

const keyOf = ({ database, schema, name }: Table): string =>
  JSON.stringify([database, schema, name])

const unquote = (name: string): string => name.replaceAll('"', '').toLowerCase()

const listCollations = (sql: string): string[] =>
  [...sql.matchAll(/ COLLATE ([\w."-]+)/g)].map(([, name = '']) => unquote(name))

/** A collation once for each column that has it, and once more if an index covers that column. */
function listUses({ words, after }: Executed): string[] {
  if (!after) return VIEW.test(words) ? listCollations(words.split(' FROM ')[0] ?? '') : []
  if (!after.definition.includes(' COLLATE ')) return []
  const keys = after.indexes.flatMap(
    (sql) => sql.slice(sql.indexOf('(')).match(/"[^"]+"|\w+/g) ?? [],
  )
  const indexed = [...after.primaryKey, ...after.uniqueKeys.flat(), ...keys].map(unquote)
  const columns = after.definition.matchAll(/("[^"]+"|\w+) VARCHAR[^,]*? COLLATE [\w."-]+/g)
  const inIndexes = [...columns].filter(([, name = '']) => indexed.includes(unquote(name)))
  return [after.definition, ...inIndexes.map(([text]) => text)].flatMap(listCollations)
}

export default {
  source: 'https://github.com/dimitri/pgcopydb/commit/fe0705b7b2d70219fda0e1ada8b34c4262b6d202',
  summary: 'Two columns or indexes use the same collation, which is not the default one.',
  matches: (statement, past) => {
    const { kind, outcome, after } = statement
    if ((kind !== 'CREATE' && kind !== 'ALTER') || outcome !== 'committed') return false
    const own = listUses(statement)
    if (own.length === 0 || after?.database === 'temp') return false
    const objects = new Map<string, Executed>()
    for (const one of [...past.all, statement]) {
      if (one.outcome !== 'committed' || !['CREATE', 'ALTER', 'DROP'].includes(one.kind)) continue
      const view = VIEW.exec(one.words)?.[1]
      if (view) objects.set(view, one)
      if (one.before) objects.delete(keyOf(one.before))
      if (one.after && one.after.database !== 'temp') objects.set(keyOf(one.after), one)
    }
    const uses = [...objects.values()].flatMap(listUses)
    return own.some((name) => uses.indexOf(name) !== uses.lastIndexOf(name))
  },
  witness: [
    'CREATE TABLE t (v VARCHAR COLLATE NOCASE)',
    'CREATE TABLE u (v VARCHAR COLLATE nocase)',
  ],
  control: [
    'CREATE TABLE t (v VARCHAR COLLATE NOCASE)',
    'ALTER TABLE t ADD COLUMN n INTEGER',
    'CREATE TABLE u (v VARCHAR COLLATE NOACCENT)',
  ],
} satisfies Trigger
