/** The second half of the code that every exported script shares. It compares two results and prints them. */
export const SCRIPT_COMPARISON = String.raw`
function compareSteps(left, right, step) {
  // After an error pg gives nothing of what came before it in the same text.
  const isCut = right.at(-1)?.kind === 'error'
  const [one, other] = isCut ? [left.slice(-1), right.slice(-1)] : [left, right]
  if (one.length !== other.length) return one.length + ' results and ' + other.length
  const rules = step.rows?.slice(left.length - one.length) ?? []
  const differences = one.map((answer, at) => compare(answer, other[at], rules[at]))
  return differences.find((difference) => difference !== undefined)
}

function compare(left, right, rule = 'bag') {
  if (left.kind !== right.kind) return left.kind + ' and ' + right.kind
  if (left.kind === 'rows') return compareColumns(left, right) ?? compareRows(left, right, rule)
  // Not every endpoint says how many rows changed, or DuckDB's type of exception.
  const isOther = (one, two) => one !== undefined && two !== undefined && one !== two
  if (isOther(left.affected, right.affected)) return 'the number of rows changed'
  const [type, actualType] = [left, right].map(({ message }) => /^([A-Za-z ]+) Error:/.exec(message)?.[1])
  return actualType !== undefined && type !== actualType ? 'the kind of error' : undefined
}

function compareColumns({ columns: left }, { columns: right }) {
  if (left.length !== right.length) return 'the number of columns'
  for (const [at, { name, type }] of left.entries()) {
    const isWritten = !/[()"' ]/.test(name)
    if (isWritten && name !== right[at].name) return 'the name of column ' + (at + 1)
    const oids = OIDS[type.replace(/\(.*/, '')]
    if (oids && !oids.includes(right[at].oid)) return 'the type of column ' + name
  }
}

function compareRows(left, right, rule) {
  if (rule === 'none') return undefined
  if (left.rows.length !== right.rows.length) return 'the number of rows'
  const textOf = (row) => JSON.stringify(row.map((cell, at) => plain(cell, left.columns[at].type)))
  const texts = [left, right].map(({ rows }) => rows.map(textOf))
  const bags = texts.map((rows) => [...rows].sort())
  const [one, other] = rule === 'bag' ? bags : texts
  const at = one.findIndex((text, index) => text !== other[index])
  if (at < 0) return undefined
  const isSameBag = String(bags[0]) === String(bags[1])
  return isSameBag ? 'the order of the rows' : one[at] + ' and ' + other[at]
}

/** A value's text without what DuckDB and PostgreSQL merely spell in another way. */
function plain(cell, type) {
  if (cell === null) return null
  if (type === 'BOOLEAN') return cell[0]
  if (type === 'FLOAT') return String(Math.fround(number(cell)))
  if (type === 'DOUBLE') return String(number(cell))
  if (type === 'BLOB') return bytesOf(cell)
  // Without zeros at the end of a fraction and of a zone's offset.
  if (type.startsWith('TIME'))
    return cell.replace(/\.0+(?!\d)|(\.\d*?)0+(?!\d)/, '$1').replace(/([+-]\d\d)(:00)+$/, '$1')
  if (type === 'INTERVAL')
    return cell.replace(/\bmons?\b/g, 'months').replace(/\b(year|month|day)\b/g, '$1s')
  if (type === 'JSON') return jsonOf(cell)
  // Lists, structs and maps: without brackets, quotes and spaces.
  if (/[\])]$/.test(type) && !type.startsWith('DECIMAL'))
    return cell.replace(/[\s'"{}[\]()\\]/g, '').replace(/\b(t)rue\b|\b(f)alse\b/g, '$1$2')
  return cell
}

function number(cell) {
  return Number(cell.replace(/inf(inity)?/i, 'Infinity'))
}

/** Both spellings of bytes, \x6162 for all and \xFF for one among letters, in hexadecimal. */
function bytesOf(cell) {
  if (/^\\x([0-9a-f]{2})*$/.test(cell)) return cell.slice(2)
  const hexOf = (one, hex) => hex?.toLowerCase() ?? Buffer.from(one).toString('hex')
  return cell.replace(/\\x(..)|[^]/gu, hexOf)
}

function jsonOf(cell) {
  try {
    return JSON.stringify(JSON.parse(cell))
  } catch {
    return cell
  }
}

function print({ left, right, difference }) {
  for (const answer of left) console.log('  DuckDB    ' + linesOf(answer).join('\n            '))
  for (const answer of right) console.log('  endpoint  ' + linesOf(answer).join('\n            '))
  if (difference !== undefined) console.log('  THEY DIFFER: ' + difference)
  return difference !== undefined
}

function linesOf({ kind, affected, code = '', message, columns, rows }) {
  if (kind === 'error') return ['error ' + code + ' ' + message.split('\n')[0]]
  if (kind === 'unknown') return ['no response in ' + TIMEOUT_MS / 1000 + ' s']
  if (kind === 'done') return [affected === undefined ? 'done' : affected + ' rows changed']
  const heads = columns.map(({ name, type, oid }) => name + ' ' + (type ?? 'oid ' + oid))
  const shown = rows.slice(0, ROWS_SHOWN_MAX).map((row) => row.map((cell) => cell ?? 'NULL'))
  const rest = rows.length - shown.length
  const lines = [heads, ...shown].map((cells) => cells.join(' | '))
  return rest > 0 ? [...lines, 'and ' + rest + ' more rows'] : lines
}

process.exitCode = await main()
`
