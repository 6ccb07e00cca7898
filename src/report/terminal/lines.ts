/** Prints a line of the command's result to stdout. */
export function printLine(text: string): void {
  process.stdout.write(`${text}\n`)
}

/** Prints a progress or diagnostic line to stderr. */
export function printStderrLine(text: string): void {
  process.stderr.write(`${text}\n`)
}
