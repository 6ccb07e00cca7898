import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/rqlite/rqlite/commit/7f511efcc0342f9004de120fb3624aa120a7fae8',
  summary: 'A table gets the name of a property that every JavaScript object inherits.',
  matches: ({ outcome, before, after }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    return before?.name !== after.name && after.name in Object.prototype
  },
  witness: ['CREATE TABLE constructor (id INTEGER)'],
  control: ['CREATE TABLE constructors (id INTEGER)'],
} satisfies Trigger
