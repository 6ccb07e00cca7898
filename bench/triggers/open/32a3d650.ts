import type { Trigger } from '../trigger.js'

const STRUCT_OR_MAP = /^\{\s*(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\w+)\s*[:=]/s

export default {
  source: 'https://github.com/superfly/corrosion/commit/6013ced8ae38bdbf634fe1ad4a8ffb2b934979f8',
  summary: 'An array parameter in text form has an element with a backslash escape.',
  matches: ({ outcome, parameters, words, before }) =>
    outcome !== 'failed' &&
    parameters.some((text) => {
      if (!text?.includes('\\')) return false
      if (/^\{.*\}$/s.test(text)) return !STRUCT_OR_MAP.test(text)
      if (!/^\[.*\]$/s.test(text)) return false
      return (
        /\[ \]|\b(?:UNNEST|ANY) \(/.test(words) ||
        (before?.columns.some(({ type }) => type.endsWith(']')) ?? false)
      )
    }),
  witness: [
    'CREATE TABLE t (v VARCHAR[])',
    { sql: 'INSERT INTO t VALUES ($1::VARCHAR[])', parameters: ['["a\\\\b", "c"]'] },
  ],
  control: [
    'CREATE TABLE t (v VARCHAR[])',
    { sql: 'INSERT INTO t VALUES ($1::VARCHAR[])', parameters: ['["ab", "c"]'] },
  ],
} satisfies Trigger
