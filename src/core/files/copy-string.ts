/**
 * Copies a string. V8 keeps a whole string alive while a slice of it is in use, so one stored name
 * could retain megabytes.
 */
export function copyString(text: string): string {
  return Buffer.from(text, 'utf16le').toString('utf16le')
}
