import { expect, test } from 'vitest'
import { findUnmetNeed } from '../../../src/runner/needs.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { lab } from '../../../src/targets/profile/lab.js'

const has = [new Set(['json', 'parquet']), new Set(['json'])]
const sees = { profile: lab }
const seesNot = { profile: { ...generic, capabilities: new Set<never>() } }

test.each([
  [{ extensions: [], files: false }, has, seesNot, undefined],
  [{ extensions: ['json'], files: true }, has, sees, undefined],
  [
    { extensions: ['json', 'parquet'], files: false },
    has,
    sees,
    'needs the extension parquet, which the subject lacks',
  ],
  [
    { extensions: ['tpch'], files: false },
    has,
    sees,
    'needs the extension tpch, which the reference lacks',
  ],
  [{ extensions: ['tpch'], files: false }, [undefined, undefined], sees, undefined],
  [
    { extensions: [], files: true },
    has,
    seesNot,
    'uses files, which needs a folder that both sides can access (--subject-files)',
  ],
])('checks the requirements %j', (needs, extensions, sides, because) => {
  expect(findUnmetNeed(needs, extensions, sides)).toBe(because)
})
