import { Command, InvalidArgumentError } from 'commander'
import { parseCount } from '../../src/config/duration.js'

/** Creates the command line of a benchmark. A usage error exits with code 2 before anything is measured. */
export function benchmark(name: string, summary: string): Command {
  return new Command(`npm run bench -- bench/${name}.ts`)
    .description(summary)
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
}

/** Wraps an option parser so that Commander reports its errors as usage errors. */
export function read<T>(parse: (text: string) => T): (text: string) => T {
  return (text) => {
    try {
      return parse(text)
    } catch (error) {
      throw new InvalidArgumentError((error as Error).message)
    }
  }
}

/** A whole number of at least 1. */
export const count = read((text) => parseCount(text, 'the number', { min: 1 }))
