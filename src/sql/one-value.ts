/** A statement without its names and values: its skeleton, the types of its columns, and its operators and functions. */
export interface StatementForm {
  readonly skeleton: string
  readonly types: readonly string[]
  readonly uses?: readonly string[]
}

/** Whether a statement only selects one value, or a list of it, and computes nothing except a negation. */
export function isSingleValueSelect({ skeleton, types, uses = [] }: StatementForm): boolean {
  const [, value] =
    /^SELECT (?:(?:\*|(?!INTEGER )\w+|list\(\w+\)) FROM \(VALUES )?(.*)$/s.exec(skeleton) ?? []
  const isPlain = types.length === 1 && uses.every((use) => LITERAL_OPERATORS.includes(use))
  return isPlain && value !== undefined && !COMPUTES.test(value)
}

const LITERAL_OPERATORS = ['-', 'list', 'union_value', ':=']

const COMPUTES =
  /;|\), \(|\b(?:SELECT|FROM|JOIN|UNION ALL|WHERE|HAVING|BY|LIMIT|OFFSET|DISTINCT|CASE|IS|IN|BETWEEN|I?LIKE|NOT|AND|OR)\b/
