import { diceOf } from '../../../generate/dice.js'
import { evaluatePgbenchExpression, type PgbenchValue } from './pgbench-expression.js'
import type { Substitute, Variables } from './variables.js'

/** Commands, functions and variables that only pgbench has. */
const ONLY_PGBENCH =
  /^[ \t]*\\(?:setrandom\b|sleep\s|(?:set\s+\w+|if)\s(?:\\\n|[^'\n]){0,1000}?\b(?:random(?:_\w+)?|permute|hash_\w+)\s*\(\s*[^\s)])/m

export function isPgbenchScript(head: string): boolean {
  const usesBuiltIn = /^\\set\s+\w+\s.*(?<!:):(?:scale|client_id)\b/m.test(head)
  return ONLY_PGBENCH.test(head) || (usesBuiltIn && !/^\\set\s+(?:scale|client_id)\b/m.test(head))
}

const BUILT_IN = { scale: '1', client_id: '0', random_seed: '0', default_seed: '0' } as const

/** Evaluates pgbench's `\set` and `\if`. The seed is fixed, so a script always gives the same statements. */
export class Pgbench {
  private readonly dice = diceOf(1)

  constructor(private readonly variables: Variables) {
    for (const [name, text] of Object.entries(BUILT_IN)) variables.set(name, { text })
  }

  handles(command: string): boolean {
    return /^(?:set|setrandom|setshell|if|elif)$/.test(command)
  }

  /** Reads the rest of a command. A backslash at the end of a line continues it. */
  readLine(text: string, start: number): { readonly expression: string; readonly end: number } {
    const lineEnd = /(?<!\\)\n|$/g
    lineEnd.lastIndex = start
    const end = lineEnd.exec(text)?.index ?? text.length
    return { expression: text.slice(start, end).replaceAll('\\\n', ' ').trim(), end }
  }

  assign(command: string, line: string): void {
    const [name = '', ...words] = line.split(/\s+/)
    const expression =
      command === 'setrandom' ? `random(${words[0]}, ${words[1]})` : words.join(' ')
    const value = command === 'setshell' ? undefined : this.evaluate(expression)
    this.variables.set(name, value === undefined ? UNKNOWN : { text: String(value) })
  }

  test(expression: string): Substitute {
    const value = this.evaluate(expression)
    return value === undefined ? UNKNOWN : { text: String(Boolean(value)) }
  }

  /** Unlike psql, pgbench replaces variables inside string literals too. */
  substitute(literal: string): string {
    return literal.replaceAll(/(?<!:):[a-z_]\w*/gi, (name) => this.lookUp(name) ?? name)
  }

  private lookUp(reference: string): string | undefined {
    const found = this.variables.at(reference, 0)
    return found && 'text' in found ? found.text : undefined
  }

  private evaluate(expression: string): PgbenchValue | undefined {
    return evaluatePgbenchExpression(
      expression.replaceAll(/:\w+/g, (name) => `(${this.lookUp(name) ?? name})`),
      this.dice,
    )
  }
}

const UNKNOWN: Substitute = {
  because: 'whose pgbench expression cannot be evaluated before the run',
}
