import type { SqlText } from '../../src/building-blocks.js'
import { readAttach } from '../../src/building-blocks.js'

export interface Attachment {
  readonly path: string
  readonly alias: string
}

/** Reads `ATTACH 'ducklake:...' AS alias`. */
export function readAttachment(sql: SqlText): Attachment | undefined {
  const { path = '', alias } = readAttach(sql.text) ?? {}
  return alias && /^ducklake:/i.test(path) ? { path: path.toLowerCase(), alias } : undefined
}
