import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/PostHog/duckgres/commit/5bc8811a73cab694604e4f61215ab72bccf4f35b',
  summary:
    'A bound parameter does not survive being pasted into the text: it is a BLOB of several bytes, a non-finite float, or a negative number after a minus, or a dollar-quoted string looks like a placeholder.',
  matches: ({ sql, words, parameters, outcome, after, added }) => {
    if (parameters.length === 0 || outcome === 'failed') return false
    const isStored = (type: RegExp, test: (value: string) => boolean) =>
      after?.columns.some(
        ({ name, type: own }) => type.test(own) && added.some((row) => test(row[name] ?? '')),
      ) ?? false
    const bytesOf = (text: string) =>
      text.replace(/\\x([\da-f]{2})/gi, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16)))
    const isBound = (value: string) =>
      parameters.some(
        (one) =>
          one !== null &&
          [bytesOf(one), bytesOf(one.replace(/^\\x/, '').replace(/../g, '\\x$&'))].includes(value),
      )
    return (
      isStored(/^BLOB$/, (value) => bytesOf(value).length > 1 && isBound(bytesOf(value))) ||
      (parameters.some((one) => /^[-+]?(?:nan|inf|infinity)$/i.test(one ?? '')) &&
        isStored(/^(?:FLOAT|DOUBLE)$/, (value) => /nan|inf/.test(value))) ||
      [...sql.matchAll(/'[^']*'|-\$(\d+)/g)].some(([, at]) =>
        /^-\d/.test(parameters[Number(at) - 1] ?? ''),
      ) ||
      [...words.matchAll(/'[^']*'|"[^"]*"|\$([a-z_]\w*|)\$(.*?)\$\1\$/gis)].some(([, , body]) =>
        /\?|\$[1-9]/.test(body ?? ''),
      )
    )
  },
  witness: ['CREATE TABLE t (b BLOB)', { sql: 'INSERT INTO t VALUES ($1)', parameters: ['abc'] }],
  control: ['CREATE TABLE t (b BLOB)', { sql: 'INSERT INTO t VALUES ($1)', parameters: ['a'] }],
} satisfies Trigger
