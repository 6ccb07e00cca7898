import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/duckdb/pg_duckdb/commit/3da010d64150fc3ecea6d7275e46f85983b58b54',
  summary:
    'A list constant is written as a string, which is cast to a list type or stored in a list column.',
  matches: ({ kind, words, outcome, after, added }) => {
    if (outcome === 'failed' || !/'\s*[[{]/.test(words)) return false
    if (/[\]}]\s*' (?:: ?:|AS) \w+(?: \w+)*(?: \( [\d ,]+\))? \[ (?:\d+ )?\]/.test(words))
      return true
    const lists = after?.columns.filter(({ type }) => type.endsWith(']')) ?? []
    if (kind === 'CREATE' || kind === 'ALTER')
      return lists.some(
        (one) => /^'\[/.test(one.default ?? '') && words.includes(one.default ?? ''),
      )
    const plain = (text: string) => text.replace(/[\s'"]/g, '')
    const strings = new Set(words.match(/(?:'[^']*')+/g)?.map(plain))
    return lists.some(({ name }) => added.some((row) => row[name] && strings.has(plain(row[name]))))
  },
  witness: ['CREATE TABLE t (a INTEGER[])', "INSERT INTO t VALUES ('[1,2]')"],
  control: ['CREATE TABLE t (a INTEGER[])', 'INSERT INTO t VALUES ([1, 2])'],
} satisfies Trigger
