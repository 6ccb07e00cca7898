import type { TracedParameter } from '../../../cases/import/trace/trace-lines.js'
import { MASK, maskPasswords } from '../../../core/secret.js'
import { quoteString } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { replaceSecrets } from '../../../sql/secrets.js'

/** A parameter with such a value may be the name of a setting, as in `set_config($1, $2, false)`. */
const SETTING_NAME = /^[\w.-]{1,200}$/

/** Masks each parameter that would be masked if it were written as a literal in the same position. */
export function maskSecretParameters(
  sql: string,
  parameters: readonly TracedParameter[],
): readonly TracedParameter[] {
  if (parameters.length === 0) return parameters
  const secret = new Set<number>()
  replaceSecrets(inlineMarkers(sql, parameters), ({ text }) => {
    secret.add(Number(/^parameter (\d+) /.exec(text)?.[1]))
    return text
  })
  return parameters.map((parameter, index) => {
    const { text, type } = parameter
    if (secret.has(index) && text !== null) return { ...(type && { type: 'VARCHAR' }), text: MASK }
    return typeof text === 'string' ? { ...parameter, text: maskPasswords(text) } : parameter
  })
}

/** Replaces `$2` by `'parameter 1 VALUE'`, and drops `::type`, which would hide the position of an argument. */
function inlineMarkers(sql: string, parameters: readonly TracedParameter[]): string {
  const unnumbered: string[] = []
  return significantTokens(sql)
    .filter(({ text }, at, all) => text !== '::' && all[at - 1]?.text !== '::')
    .map(({ kind, text }) => {
      if (kind !== 'parameter') return text
      const isNumbered = /^.\d+$/.test(text)
      if (!isNumbered && (text === '?' || !unnumbered.includes(text))) unnumbered.push(text)
      const index = isNumbered ? Number(text.slice(1)) - 1 : unnumbered.lastIndexOf(text)
      const { text: given, hex = '' } = parameters[index] ?? {}
      const value = given ?? Buffer.from(hex, 'hex').toString()
      return quoteString(`parameter ${index} ${SETTING_NAME.test(value) ? value : ''}`)
    })
    .join(' ')
}
