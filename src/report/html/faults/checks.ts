import { createLookupTable } from '../../../core/word-table.js'
import type { CaseFaults } from '../../faults.js'
import { escapeInvisible } from '../../visible.js'

const RESULTS = createLookupTable({
  ready: 'ready',
  'not-ready': 'not ready',
  served: 'served a read',
  'query-failed': 'failed a read',
  'login-failed': 'refused a login',
})

/** Labels for the readiness checks and direct reads, such as `n3 not ready`. */
export function listCheckLabels({ checks = [] }: CaseFaults) {
  return checks.map(({ node, result, atMs }) => ({
    text: escapeInvisible(`${node} ${RESULTS[result] ?? result}`),
    atMs,
  }))
}
