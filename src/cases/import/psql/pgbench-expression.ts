import { createLookupTable } from '../../../core/word-table.js'
import type { Dice } from '../../../generate/dice.js'
import { deriveSeed } from '../../../generate/seed.js'

/** An integer, a double or a boolean. */
export type PgbenchValue = bigint | number | boolean
type Value = PgbenchValue
type Operator = readonly [precedence: number, apply: (a: Value, b: Value) => Value]
/** Operands are evaluated lazily, because a CASE branch that is not taken may divide by zero. */
type Expression = () => Value

const TOKENS = /(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?|\w+|<<|>>|[<>!]=|<>|\S/g
const TOKENS_MAX = 1_000

const toInteger = (value: Value): bigint =>
  BigInt(typeof value === 'number' ? Math.round(value) : value)
const onIntegers = (apply: (a: bigint, b: bigint) => bigint) => (a: Value, b: Value) =>
  BigInt.asIntN(64, apply(toInteger(a), toInteger(b)))
const onNumbers =
  (exact: (a: bigint, b: bigint) => bigint, double: (a: number, b: number) => number) =>
  (a: Value, b: Value) =>
    typeof a === 'bigint' && typeof b === 'bigint'
      ? onIntegers(exact)(a, b)
      : double(Number(a), Number(b))

const add = onNumbers(
  (a, b) => a + b,
  (a, b) => a + b,
)
const subtract = onNumbers(
  (a, b) => a - b,
  (a, b) => a - b,
)
const multiply = onNumbers(
  (a, b) => a * b,
  (a, b) => a * b,
)
const divide = onNumbers(
  (a, b) => a / b,
  (a, b) => a / b,
)
const modulo = onIntegers((a, b) => a % b)

const [NOT_PRECEDENCE, SIGN_PRECEDENCE] = [3, 8]
const OPERATORS = createLookupTable<Operator>({
  or: [1, (a, b) => Boolean(a || b)],
  and: [2, (a, b) => Boolean(a && b)],
  '=': [4, (a, b) => a <= b && a >= b],
  '<>': [4, (a, b) => a < b || a > b],
  '!=': [4, (a, b) => a < b || a > b],
  '<': [4, (a, b) => a < b],
  '<=': [4, (a, b) => a <= b],
  '>': [4, (a, b) => a > b],
  '>=': [4, (a, b) => a >= b],
  '|': [5, onIntegers((a, b) => a | b)],
  '#': [5, onIntegers((a, b) => a ^ b)],
  '&': [5, onIntegers((a, b) => a & b)],
  '<<': [5, onIntegers((a, b) => a << (b & 63n))],
  '>>': [5, onIntegers((a, b) => a >> (b & 63n))],
  '+': [6, add],
  '-': [6, subtract],
  '*': [7, multiply],
  '/': [7, divide],
  '%': [7, modulo],
})

const FUNCTIONS = createLookupTable<(a: Value, b: Value, all: readonly Value[]) => Value>({
  abs: (a) => (Number(a) < 0 ? subtract(0n, a) : a),
  debug: (a) => a,
  double: Number,
  exp: (a) => Math.exp(Number(a)),
  greatest: (first, _, all) => all.find((a) => all.every((b) => a >= b)) ?? first,
  int: toInteger,
  least: (first, _, all) => all.find((a) => all.every((b) => a <= b)) ?? first,
  ln: (a) => Math.log(Number(a)),
  mod: modulo,
  permute: onIntegers((index, size) => ((index % size) + size) % size),
  pi: () => Math.PI,
  pow: (a, b) => Number(a) ** Number(b),
  power: (a, b) => Number(a) ** Number(b),
  sqrt: (a) => Math.sqrt(Number(a)),
})

/**
 * Evaluates a pgbench expression without variables, or returns undefined if that is not possible. Random, hash and
 * permutation functions return a value in the right range, not the one that pgbench would compute.
 */
export function evaluatePgbenchExpression(text: string, dice: Dice): PgbenchValue | undefined {
  const tokens = text.toLowerCase().match(TOKENS) ?? []
  if (tokens.length > TOKENS_MAX) return undefined
  try {
    const value = new Parser(tokens, dice).parse()()
    return tokens.length === 0 && Number.isFinite(Number(value)) ? value : undefined
  } catch (error) {
    if (error instanceof RangeError || error instanceof SyntaxError) return undefined
    throw error
  }
}

class Parser {
  constructor(
    private readonly tokens: string[],
    private readonly dice: Dice,
  ) {}

  parse(above = 0): Expression {
    let result = this.parseOperand()
    for (;;) {
      const operator = OPERATORS[this.tokens[0] ?? '']
      if (!operator || operator[0] <= above) return result
      this.tokens.shift()
      const [left, right] = [result, this.parse(operator[0])]
      result = () => operator[1](left(), right())
    }
  }

  private parseOperand(): Expression {
    const token = this.tokens.shift() ?? ''
    if (/^[\d.]/.test(token)) return () => (/^\d+$/.test(token) ? BigInt(token) : Number(token))
    if (token === 'true' || token === 'false') return () => token === 'true'
    if (token === '(') return this.parseUntil(')')
    if (token === 'case') return this.parseCase()
    if (token === '+') return this.parseOperand()
    if (token === '-' || token === 'not') {
      const operand = this.parse(token === '-' ? SIGN_PRECEDENCE : NOT_PRECEDENCE)
      return () => (token === '-' ? subtract(0n, operand()) : !operand())
    }
    this.expect('(')
    const operands: Expression[] = []
    while (!this.accept(')')) {
      if (operands.length > 0) this.expect(',')
      operands.push(this.parse())
    }
    return () =>
      this.call(
        token,
        operands.map((operand) => operand()),
      )
  }

  private parseCase(): Expression {
    if (this.accept('else')) return this.parseUntil('end')
    this.expect('when')
    const [condition, result, otherwise] = [this.parseUntil('then'), this.parse(), this.parseCase()]
    return () => (condition() ? result() : otherwise())
  }

  private call(name: string, values: readonly Value[]): Value {
    const [a = Number.NaN, b = Number.NaN] = values
    if (/^hash(?:_murmur2|_fnv1a)?$/.test(name))
      return BigInt.asIntN(64, deriveSeed(name, values.join()))
    if (/^random(?:_exponential|_gaussian|_zipfian)?$/.test(name) && a <= b)
      return toInteger(a) + (BigInt(this.dice.below(2 ** 32)) % (toInteger(b) - toInteger(a) + 1n))
    const apply = FUNCTIONS[name]
    if (!apply) throw new SyntaxError(`cannot call ${name}`)
    return apply(a, b, values)
  }

  private parseUntil(token: string): Expression {
    const expression = this.parse()
    this.expect(token)
    return expression
  }

  private accept(token: string): boolean {
    return this.tokens[0] === token && this.tokens.shift() !== undefined
  }

  private expect(token: string): void {
    if (!this.accept(token)) throw new SyntaxError(`expected ${token}`)
  }
}
