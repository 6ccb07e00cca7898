import { UsageError } from '../../../core/errors.js'
import { readTextFile } from '../../../core/files/read-text.js'
import {
  type ConnectionParameter,
  type ConnectionParameters,
  parseParameterName,
} from './parameters.js'

/**
 * Reads a service (`[name]` followed by `parameter=value` lines) from the first file that defines
 * it. Throws UsageError if none does.
 */
export function readServiceParameters(
  name: string,
  files: readonly string[],
): ConnectionParameters {
  for (const file of files) {
    const text = tryReadTextFile(file)
    const found = text === undefined ? undefined : parseServiceSection(text, name, file)
    if (found) return found
  }
  throw new UsageError(
    `There is no service "${name}".`,
    files.length === 0
      ? 'Set PGSERVICEFILE to the file that defines it.'
      : `Add it to ${files.join(' or ')}, or set PGSERVICEFILE to a different file.`,
  )
}

function tryReadTextFile(file: string): string | undefined {
  try {
    return readTextFile(file)
  } catch (error) {
    if (error instanceof UsageError) throw error
    return undefined
  }
}

function parseServiceSection(
  text: string,
  service: string,
  file: string,
): ConnectionParameters | undefined {
  let found: Map<ConnectionParameter, string> | undefined
  for (const [index, line] of text
    .split('\n')
    .map((one) => one.trim())
    .entries()) {
    if (line === '' || line.startsWith('#')) continue
    if (line.startsWith('[')) {
      if (found) return found
      if (line === `[${service}]`) found = new Map()
      continue
    }
    if (!found) continue
    const source = `Line ${index + 1} of ${file}`
    const [, name, value = ''] = /^([^=]+)=(.*)$/.exec(line) ?? []
    if (name === undefined || name === 'service')
      throw new UsageError(
        `${source} is not of the form parameter=value.`,
        `Correct the service "${service}".`,
      )
    // If a parameter appears twice, libpq uses the first value.
    const parameter = parseParameterName(name, source)
    if (!found.has(parameter)) found.set(parameter, value)
  }
  return found
}
