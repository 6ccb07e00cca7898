/** Quotes one word of a command line if necessary: for PowerShell on Windows, and for a POSIX shell elsewhere. */
export function quoteShellWord(word: string): string {
  return process.platform === 'win32' ? quoteForPowerShell(word) : quoteForPosix(word)
}

function quoteForPosix(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
}

/** PowerShell also ends a string at a typographic single quote. */
export function quoteForPowerShell(word: string): string {
  return /^[\w+=:./\\-]+$/.test(word) ? word : `'${word.replaceAll(/['\u2018-\u201b]/g, '$&$&')}'`
}
