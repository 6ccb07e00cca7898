import {
  agree,
  type Capability,
  type Cell,
  type Check,
  type Column,
  type ConfigFile,
  comparableRows,
  type Dice,
  defineConfig,
  defineOracle,
  defineWorkload,
  type Evaluate,
  type Evidence,
  type History,
  type Intent,
  type Mismatch,
  newScript,
  type Oracle,
  type Outcome,
  type Parameter,
  type Plan,
  type Prediction,
  type Profile,
  planFrom,
  quote,
  type Row,
  type Rows,
  type Script,
  type Statement,
  type Step,
  type StepRecord,
  type Story,
  send,
  statement,
  story,
  type Verdict,
  verdictOf,
  type Workload,
  type WorkloadContext,
  wireCanonical,
} from 'goldeneye'

const REQUIRES: readonly Capability[] = ['transactions']
const TOTAL = 'SELECT sum(n)::INTEGER AS total FROM t'

const addAndRemove: Intent<Script> = {
  weight: 1,
  act: (script: Script, dice: Dice) => {
    const amount: Parameter = { type: 'INTEGER', text: `${1 + dice.below(9)}` }
    const add: Statement = statement('UPDATE t SET n = n + $1', {
      params: [amount],
      delivery: 'extended',
      expect: 'ok',
    })
    send(script, 'a', 'BEGIN')
    send(script, 'a', add)
    send(script, 'a', 'ROLLBACK')
  },
}

const rollbacks: Story<Script> = {
  begin: () => {
    const script = newScript([{ name: 'a', node: 'leader' }])
    send(script, 'a', 'CREATE TABLE t (n INTEGER, note VARCHAR)')
    send(script, 'a', `INSERT INTO t VALUES (7, ${quote("it's")})`)
    return script
  },
  intents: [addAndRemove],
  length: { min: 1, max: 2 },
  end: (script): Plan => {
    send(script, 'a', TOTAL)
    return planFrom(script)
  },
}

const workload: Workload = defineWorkload({
  name: 'rollbacks',
  summary: 'Updates that are rolled back.',
  requires: REQUIRES,
  isVerbatim: true,
  plan: (context: WorkloadContext) => {
    if (!context.supports('transactions')) throw new Error('a required capability is missing')
    return story(rollbacks)
  },
})

const asksForTotal = (step: Step): boolean =>
  step.kind === 'statement' && step.statement.sql === TOTAL

function findRows(record: StepRecord | undefined): Rows | undefined {
  const outcome: Outcome | undefined = record?.outcomes[0]
  return outcome?.kind === 'rows' ? outcome : undefined
}

function decodeFirstCell({ rows, columns }: Rows): Cell {
  const row: Row | undefined = rows[0]
  const column: Column | undefined = columns[0]
  return (row && column && wireCanonical(row[0] ?? null, column.type)) ?? null
}

const oracle: Oracle = defineOracle({
  name: 'total-stays',
  summary: 'A rollback leaves the total as it was.',
  mayMissCanary: true,
  readsBytes: true,
  appliesTo: ({ plan }) => plan.steps.some(asksForTotal),
  checks: (plan): readonly Check[] => [
    {
      oracle: 'total-stays',
      label: 'constant',
      about: '',
      after: plan.steps.length,
      session: 'a',
      statement: statement('SELECT 1'),
    },
  ],
  predict: async (plan: Plan, _: History, evaluate: Evaluate): Promise<readonly Prediction[]> => {
    const outcomes = [await evaluate('SELECT 7 AS total')]
    const stepIndex = plan.steps.findIndex(asksForTotal)
    return stepIndex < 0 ? [] : [{ kind: 'predicted', stepIndex, isWrite: false, outcomes }]
  },
  judge: ({ plan, reference, subject }: Evidence, _: Profile): Verdict => {
    const stepIndex = plan.steps.findIndex(asksForTotal)
    const [ours, theirs] = [reference, subject].map(({ records }) => findRows(records[stepIndex]))
    if (!ours || !theirs) return agree()
    const both = comparableRows(ours, theirs)
    if (JSON.stringify(both.reference) === JSON.stringify(both.subject)) return agree()
    const mismatch: Mismatch = {
      kind: 'mismatch',
      mismatch: 'invariant',
      stepIndex,
      summary: 'a rollback changed the total',
      reference: `${decodeFirstCell(ours)}`,
      subject: `${decodeFirstCell(theirs)}`,
      ignored: [],
    }
    return verdictOf([mismatch])
  },
})

const config: ConfigFile = { workloads: [workload], oracles: [oracle] }

export default defineConfig(config)
