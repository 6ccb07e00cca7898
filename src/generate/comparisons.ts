import type { Comparison } from '../core/statement.js'
export const ORDERED: Comparison = { rows: 'ordered', because: 'ORDER BY is total' }
export const ONE_ROW: Comparison = { rows: 'ordered', because: 'at most one row' }
export const ANY_ORDER: Comparison = { rows: 'bag', because: 'no ORDER BY' }
export const RETURNED: Comparison = { rows: 'bag', because: 'RETURNING has no order' }
