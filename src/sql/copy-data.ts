import type { CopyData } from '../core/statement.js'

export function copyBytes(data: CopyData | undefined): Buffer {
  if (data === undefined) return Buffer.alloc(0)
  return 'hex' in data ? Buffer.from(data.hex, 'hex') : Buffer.from(data.text, 'utf8')
}

/** The backslash escapes of COPY's text format. */
export const COPY_ESCAPES: Readonly<Record<string, string>> = {
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}
