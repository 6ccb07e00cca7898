/** Writes a sentence on one header line: unchanged if possible, else as a JSON string. */
export function printOneLine(text: string): string {
  return /^[^\s"]([^\r\n]*[^\s])?$/.test(text) ? text : JSON.stringify(text)
}

/** Writes a statement on one line: unchanged if it only contains printable ASCII, else as a JSON string. */
export function printSqlOnOneLine(text: string): string {
  if (/^[!#-~]([ -~]*[!-~])?$/.test(text)) return text
  return printJson(text)
}

/** Prints a JSON string, also escaping U+2028 and U+2029, which JavaScript treats as line breaks. */
export function printJson(text: string): string {
  return JSON.stringify(text).replaceAll(/[\u2028\u2029]/g, (char) =>
    char === '\u2028' ? '\\u2028' : '\\u2029',
  )
}

/** Reads what the functions above write; undefined if it begins with a quote and is not a JSON string. */
export function readOneLine(text: string): string | undefined {
  if (!text.startsWith('"')) return text
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'string' ? value : undefined
  } catch {
    return undefined
  }
}
