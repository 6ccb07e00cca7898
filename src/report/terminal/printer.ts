import { printLine, printStderrLine } from './lines.js'

/** The output of a command that programs can call too. */
export interface Printer {
  /** Prints a part of the result to stdout. */
  readonly result: (line: string) => void
  /** Prints to stderr, even with --quiet. */
  readonly note: (line: string) => void
  readonly progress: (line: string) => void
}

export function createPrinter({
  quiet,
  isSilent,
}: {
  readonly quiet?: boolean
  readonly isSilent?: boolean
}): Printer {
  const ignore = (): void => undefined
  return {
    result: isSilent ? ignore : printLine,
    note: isSilent ? ignore : printStderrLine,
    progress: isSilent || quiet ? ignore : printStderrLine,
  }
}
