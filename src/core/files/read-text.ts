import { SETTINGS_LENGTH_MAX } from '../limits.js'
import { decodeText } from './decode-text.js'
import { readBytes } from './read-bytes.js'

/** Reads a settings file as text. Throws the file system's error, or UsageError (see decode-text.ts). */
export function readTextFile(path: string): string {
  return decodeText(readBytes(path, SETTINGS_LENGTH_MAX), path, { hasNoFlag: true })
}
