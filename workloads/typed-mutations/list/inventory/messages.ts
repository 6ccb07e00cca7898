import {
  type Combination,
  type Family,
  RARE_TESTS,
  statement,
} from '../../../../src/building-blocks.js'
import { copyIn } from '../writes.js'

const COPY = 'COPY t# FROM STDIN'

/** The abandoned COPY must store no row, and the session must then be able to copy. */
const COPY_FAIL: Combination = {
  parts: [{ name: 'CopyFail', needs: ['copy-from-stdin'] }],
  write: () => ({
    lines: [
      'CREATE TABLE t# (k INTEGER)',
      { ...copyIn(COPY, '1\n2\n'), wire: { abandon: true }, expect: 'interrupt' },
      copyIn(COPY, '3\n'),
      'SELECT k FROM t#',
    ],
  }),
}

/** The valid messages that no other case sends. A server may close the connection at one, so each is a case of its own. */
export function listRareMessages(): Family {
  const requests = RARE_TESTS.map(
    (name): Combination => ({
      parts: [{ name }],
      write: () => ({
        lines: [
          statement('SELECT 1 AS v', { protocolTest: { kind: 'valid', name }, expect: 'ok' }),
        ],
      }),
    }),
  )
  return {
    name: 'rare messages',
    combinations: [COPY_FAIL, ...requests],
    repeatsEntries: true,
    isInventory: true,
    perCaseMax: 1,
  }
}
