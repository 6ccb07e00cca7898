import type { Trigger } from '../trigger.js'

export default {
  source:
    'https://github.com/apecloud/myduckserver/commit/a8782cc5f8a7b29cfe1ef8495d267935ae99c8fc',
  summary: 'A session sets its search path to a list of several schemas.',
  matches: ({ kind, words, outcome }) => {
    if (kind !== 'SET' || outcome === 'failed') return false
    const path = /^SET (?:SESSION |LOCAL )?"?SEARCH_PATH"? (?:=|TO) (.*)$/is.exec(words)?.[1]
    return path?.replace(/"[^"]*"/g, '').includes(',') ?? false
  },
  witness: ['CREATE SCHEMA a', "SET search_path = 'a,main'"],
  control: ['CREATE SCHEMA a', "SET search_path = 'a'"],
} satisfies Trigger
