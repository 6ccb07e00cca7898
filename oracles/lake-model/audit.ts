import {
  compareOutcomes,
  describeOutcome,
  distinctBy,
  type History,
  type LakeQuestion,
  type LakeRead,
  type Mismatch,
  type Outcome,
  type Profile,
  quoteString,
} from '../../src/building-blocks.js'
import { findTable, type Mirror, Unmodelled, VISIBLE_COLUMNS } from './mirror.js'
import type { Snapshots } from './snapshots.js'

const BAG = { rows: 'bag', because: 'no ORDER BY' } as const

/** Returns the expected result of each read. If the model does not know it, every node must agree with the first. */
export async function predictAudit(
  reads: readonly LakeRead[],
  model: { readonly mirror: Mirror; readonly snapshots: Snapshots } | undefined,
): Promise<readonly Outcome[]> {
  const answers = new Map<string, Outcome>()
  const expected: Outcome[] = []
  for (const { question, outcome } of reads) {
    const key = JSON.stringify(question)
    const answer =
      answers.get(key) ??
      (model && (await askModel(question, model.mirror, model.snapshots))) ??
      outcome
    if (answer.kind === 'rows') answers.set(key, answer)
    expected.push(answer)
  }
  return expected
}

async function askModel(
  question: LakeQuestion,
  mirror: Mirror,
  snapshots: Snapshots,
): Promise<Outcome | undefined> {
  if (!('snapshotId' in question)) return undefined
  try {
    const tables = snapshots.read(question.snapshotId)
    if (question.about === 'rows') {
      const table = findTable(tables, {
        schema: question.schema.toLowerCase(),
        name: question.name.toLowerCase(),
      })
      return table && (await mirror.run(`SELECT ${VISIBLE_COLUMNS} FROM ${table.mirror}`))
    }
    const [schemas, names] = (['schema', 'name'] as const).map(
      (part) =>
        `unnest([${[...tables.values()].map((one) => quoteString(one[part])).join()}]::VARCHAR[])`,
    )
    return await mirror.run(`SELECT ${schemas} AS schema_name, ${names} AS table_name`)
  } catch (error) {
    if (error instanceof Unmodelled) return undefined
    throw error
  }
}

/** Returns the first wrong read of each node, once for each symptom. Later snapshots inherit its cause. */
export function judgeAudit(
  { lakeReads = [] }: History,
  expected: readonly Outcome[],
  profile: Profile,
): readonly Mismatch[] {
  const byNode = new Map<string, Mismatch>()
  for (const [at, read] of lakeReads.entries()) {
    const wanted = expected[at]
    const found = wanted && !byNode.has(read.node) && compareRead(read, wanted, profile)
    if (found) byNode.set(read.node, found)
  }
  return distinctBy([...byNode.values()], ({ facts }) => facts?.variant ?? '')
}

/** Finding ids depend on these texts. */
const SYMPTOMS = {
  snapshots: 'snapshots differ between nodes',
  'missing-files': 'snapshot refers to a missing file',
  tables: 'snapshot has the wrong tables',
  rows: 'snapshot has the wrong rows',
} as const

function compareRead(
  { node, question, outcome }: LakeRead,
  expected: Outcome,
  profile: Profile,
): Mismatch | undefined {
  const report = (variant: string, reference: string, subject: string): Mismatch => ({
    kind: 'mismatch',
    mismatch: 'invariant',
    code: 'lake-model',
    facts: { variant },
    stepIndex: undefined,
    summary: `DuckLake ${variant}: ${describeQuestion(question)}, read through ${node}`,
    reference,
    subject: `${subject} (${describeQuestion(question)}, read through ${node})`,
    ignored: [],
  })
  if (outcome.kind !== 'rows')
    return report('snapshot cannot be read', 'rows', describeOutcome(outcome))
  const symptom = SYMPTOMS[question.about]
  if (question.about === 'missing-files')
    return (
      outcome.rows[0] && report(symptom, 'every file exists', `${outcome.rows[0][0]} is missing`)
    )
  const verdict = compareOutcomes(foldNames(question, expected), foldNames(question, outcome), {
    comparison: BAG,
    profile,
  })
  return verdict.kind === 'different'
    ? report(symptom, verdict.difference.reference, verdict.difference.subject)
    : undefined
}

/** The model does not keep the case of names. */
function foldNames({ about }: LakeQuestion, outcome: Outcome): Outcome {
  if (outcome.kind !== 'rows') return outcome
  if (about === 'tables')
    return {
      ...outcome,
      rows: outcome.rows.map((row) => row.map((cell) => cell?.toLowerCase() ?? null)),
    }
  return {
    ...outcome,
    columns: outcome.columns.map((one) => ({ ...one, name: one.name.toLowerCase() })),
  }
}

function describeQuestion(question: LakeQuestion): string {
  if (question.about === 'rows')
    return `${question.schema}.${question.name} at snapshot ${question.snapshotId}`
  if (question.about === 'tables') return `the tables of snapshot ${question.snapshotId}`
  return question.about === 'snapshots' ? 'the list of snapshots' : 'the list of files'
}
