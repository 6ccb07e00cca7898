import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/gizmodata/gizmosql/commit/3611b2af0303e93a5b29ca11dc34f7be064a88b6',
  summary: 'A text of several statements has a write, whose effect shows if the text runs twice.',
  matches: ({ kind, isInBatch, outcome, added, before, after, words }) => {
    if (!isInBatch || outcome !== 'committed') return false
    if (kind === 'INSERT')
      return added.length > 0 && !/ ON CONFLICT | OR (?:IGNORE|REPLACE) /.test(words)
    if (kind === 'UPDATE')
      return added.length > 0 && /(?:SET|,) (\S+) = (?:\S+ \. )?\1 (?:[-+*/]|\|)/.test(words)
    return (
      /^(?:CREATE|DROP)$/.test(kind) &&
      !before !== !after &&
      !/ IF (?:NOT )?EXISTS | OR REPLACE /.test(words)
    )
  },
  witness: ['CREATE TABLE t (v INTEGER)', ['SELECT 1', 'INSERT INTO t VALUES (1)']],
  control: ['CREATE TABLE t (v INTEGER)', ['SELECT 1', 'SELECT 2'], 'INSERT INTO t VALUES (1)'],
} satisfies Trigger
