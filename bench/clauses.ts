import { Option } from 'commander'
import { statementsOf } from '../src/core/plan.js'
import { planOf } from '../src/generate/sample.js'
import { caseSeed } from '../src/generate/seed.js'
import { WORKLOADS } from '../src/runner/registry.js'
import { parseText, type SyntaxNode, type SyntaxTree } from '../src/sql/peg/parse.js'
import { nodeOf } from '../src/sql/peg/tree.js'
import { duckdbGrammar } from '../src/targets/duckdb/grammar.js'
import { benchmark, count } from './parts/arguments.js'
import {
  CONSTRUCTS,
  listPairs,
  listPossibleClauses,
  listUsedClauses,
} from './parts/clause-pairs.js'

const { workloads, cases, shown } = benchmark(
  'clauses',
  "Which clauses of DuckDB's grammar the workloads generate together, and where they put expressions. Executes nothing.",
)
  .addOption(
    new Option('--workloads <names...>')
      .choices(WORKLOADS.map(({ name }) => name))
      .default(['queries', 'typed-mutations']),
  )
  .option('--cases <n>', 'of each workload', count, 200)
  .option('--shown <n>', 'missing pairs to list for each construct', count, 12)
  .parse()
  .opts<{ readonly workloads: readonly string[]; readonly cases: number; readonly shown: number }>()

const CONTEXT = { supports: () => true, maxSteps: 80 }
const EXPRESSION_KINDS = ['constant', 'column', 'computed', 'subquery'] as const

const grammar = await duckdbGrammar()
if (!grammar) throw new Error('this DuckDB carries no grammar')
const constructs = new Map(
  CONSTRUCTS.map((name) => [
    name,
    { ...listPossibleClauses(grammar, name), counts: new Map<string, number>() },
  ]),
)
/** The kinds of expressions seen in each position. */
const positions = new Map<string, Set<string>>()

for (const workload of WORKLOADS.filter(({ name }) => workloads.includes(name)))
  for (let index = 0; index < cases; index += 1)
    for (const { sql } of statementsOf(
      planOf(workload, CONTEXT, caseSeed(1n, workload.name, index)),
    )) {
      const tree = parseText(sql.replaceAll(/\$\{[^}]*\}/g, 'x'), grammar)
      if (tree) for (const node of tree.statements) visit(tree, node, { construct: '', parent: '' })
    }
reportClauses()
reportPositions()

function visit(
  tree: SyntaxTree,
  node: SyntaxNode,
  { construct, parent }: { readonly construct: string; readonly parent: string },
): void {
  const known = constructs.get(node.rule)
  if (known) {
    const used = [...new Set(listUsedClauses(tree, node))].filter((one) => known.single.has(one))
    for (const key of [...used, ...listPairs(used, used)])
      known.counts.set(key, (known.counts.get(key) ?? 0) + 1)
  }
  const isExpression = node.rule === 'Expression'
  if (isExpression && construct) {
    const key = `${construct} > ${parent}`
    positions.set(key, (positions.get(key) ?? new Set<string>()).add(classifyExpression(node)))
  }
  const above = {
    construct: known ? node.rule : isExpression ? '' : construct,
    parent: node.rule || parent,
  }
  for (const child of node.children) visit(tree, child, above)
}

function classifyExpression(node: SyntaxNode): (typeof EXPRESSION_KINDS)[number] {
  if (nodeOf(node, 'SelectStatementInternal')) return 'subquery'
  const column = nodeOf(node, 'ColumnReference')
  if (!column) return 'constant'
  return column.start === node.start && column.end === node.end ? 'column' : 'computed'
}

/** Lists first the missing pairs that would be most frequent if their clauses were drawn independently. */
function reportClauses(): void {
  for (const [name, { single, pairs, counts }] of constructs) {
    if (counts.size === 0) continue
    const listMissing = (all: ReadonlySet<string>) => [...all].filter((key) => !counts.has(key))
    const share = (all: ReadonlySet<string>) =>
      `${all.size - listMissing(all).length} of ${all.size}`
    const weigh = (pair: string) =>
      pair.split(' + ').reduce((product, one) => product * (counts.get(one) ?? 0), 1)
    const apart = listMissing(pairs)
      .filter(weigh)
      .sort((one, other) => weigh(other) - weigh(one))
    console.log(`${name}: ${share(single)} clauses, ${share(pairs)} pairs`)
    console.log(`  never generated: ${listMissing(single).join(' ') || 'none'}`)
    console.log(`  never together (${apart.length}): ${apart.slice(0, shown).join(', ') || 'none'}`)
  }
}

function reportPositions(): void {
  const total = [...positions.values()].reduce((sum, kinds) => sum + kinds.size, 0)
  console.log(
    `Expressions: ${total} combinations of position and kind, in ${positions.size} positions`,
  )
  for (const key of [...positions.keys()].sort()) {
    const missing = EXPRESSION_KINDS.filter((kind) => !positions.get(key)?.has(kind))
    if (missing.length > 0) console.log(`  ${key}: never ${missing.join(', ')}`)
  }
}
