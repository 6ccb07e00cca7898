import { UsageError } from '../core/errors.js'
import { LAUNCHER } from '../core/launcher.js'
import { isForAnyServer, isProxyMutant } from '../mutants/mutants.js'
import { type MutantStack, parseMutants } from '../mutants/stack.js'

export function parsePostgresMutants(text: string): MutantStack {
  const name = parseMutants(text).find((one) => !isProxyMutant(one))
  if (name === undefined) return text as MutantStack
  throw new UsageError(`the mutant "${name}" needs the lab`, suggestTarget(`lab:mutant=${text}`))
}

export function parseUrlMutants(text: string): MutantStack {
  const stack = parsePostgresMutants(text)
  const name = parseMutants(stack).find((one) => !isForAnyServer(one))
  if (name === undefined) return stack
  throw new UsageError(
    `the mutant "${name}" is only for servers that goldeneye starts, because it executes statements in unexpected places`,
    suggestTarget(`lab:mutant=${text}`),
  )
}

function suggestTarget(target: string): string {
  return `use --subject ${target}, or choose a different mutant from ${LAUNCHER} list mutants`
}
