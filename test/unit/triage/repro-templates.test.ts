import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import type { Evidence, History } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { type Plan, statementsOf } from '../../../src/core/plan.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import type { Mismatch, MismatchKind } from '../../../src/core/verdict.js'
import { findFirstMismatch, type Trial } from '../../../src/execute/both-sides/trial.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { buildLiteralQueries } from '../../../src/triage/reduce/literal-repro.js'
import { tryTemplates } from '../../../src/triage/reduce/repro-templates.js'
import { suggestSimplerTypes } from '../../../src/values/simpler-types.js'

const DONE: Outcome = { kind: 'done', affected: undefined }

function rows(...cells: (readonly [type: string, cell: string | null])[]): Outcome {
  const columns = cells.map(([name], at) => ({
    name: `c${at}`,
    type: { kind: 'duckdb', name } as const,
  }))
  return { kind: 'rows', columns, rows: [cells.map(([, cell]) => cell)] }
}

/** Returns the results of both sides for one statement. */
type Answers = (sent: Statement) => readonly [reference: Outcome, subject: Outcome]

function evidenceOf(plan: Plan, answers: Answers): Evidence {
  const side = (at: 0 | 1): History => ({
    target: { name: 'x', version: '1', profile: 'duckdb', address: '', nodes: [] },
    state: [],
    records: plan.steps.flatMap((step, stepIndex) =>
      step.kind !== 'statement'
        ? []
        : [
            {
              stepIndex,
              session: step.session,
              invokedNs: 1n,
              completedNs: 2n,
              outcomes: [answers(step.statement)[at]],
              status: undefined,
            },
          ],
    ),
  })
  return { plan, reference: side(0), subject: side(1) }
}

function planOf(...statements: readonly Statement[]): Plan {
  return {
    sessions: [{ name: 'a', node: 'any' }],
    steps: statements.map((one) => ({ kind: 'statement', session: 'a', statement: one })),
    features: [],
  }
}

function judged(evidence: Evidence): Trial {
  return {
    evidence,
    verdicts: [{ oracle: differential, verdict: differential.judge(evidence, lab) }],
  }
}

async function simplestOf(plan: Plan, answers: Answers) {
  const asked: string[] = []
  const trial = judged(evidenceOf(plan, answers))
  const shown = findFirstMismatch(trial)
  if (!shown) throw new Error('the case shows nothing')
  const { shown: simplest } = await tryTemplates({ trial, ...shown }, lab, {
    run: async (candidate) => {
      const [step] = candidate.steps.slice(-1)
      if (step?.kind === 'statement') asked.push(`${step.statement.delivery} ${step.statement.sql}`)
      return judged(evidenceOf(candidate, answers))
    },
  })
  const statements = simplest?.trial.evidence.plan.steps.map((step) =>
    step.kind === 'statement' ? `${step.statement.delivery} ${step.statement.sql}` : step.kind,
  )
  return { asked, statements }
}

/** Parses `SELECT 'x'::T`, in the forms that these tests use. */
function literalIn(sql: string): readonly [type: string, cell: string] | undefined {
  const found = /^SELECT '(.*)'::(.*)$/.exec(sql)
  return found ? [found[2] ?? '', found[1] ?? ''] : undefined
}

/** Simulates a subject that sends every NaN as NULL, optionally only in binary results. */
const losesNan =
  (onlyInBinary: boolean): Answers =>
  ({ sql, wire }) => {
    if (sql.startsWith('CREATE')) return [DONE, DONE]
    const literal = literalIn(sql)
    const right = literal ? rows(literal) : rows(['INTEGER', '1'], ['FLOAT[]', '[1, nan]'])
    const isLost = !onlyInBinary || wire?.results === 'binary'
    const lost = literal?.[1] === 'nan' ? rows([literal[0], null]) : undefined
    const wrong = literal ? (lost ?? right) : rows(['INTEGER', '1'], ['FLOAT[]', '[1, NULL]'])
    return [right, isLost ? wrong : right]
  }

const IN_BINARY = { delivery: 'extended', wire: { results: 'binary' } } as const

test('a value that is wrong by itself reduces to the innermost value in the simplest type', async () => {
  const plan = planOf(
    statement('CREATE TABLE t (a FLOAT[])'),
    statement('SELECT * FROM t', IN_BINARY),
  )
  const { statements } = await simplestOf(plan, losesNan(false))
  expect(statements).toEqual(["simple SELECT 'nan'::DOUBLE"])
})

test('the protocol mode is kept if the bug needs it', async () => {
  const plan = planOf(
    statement('CREATE TABLE t (a FLOAT[])'),
    statement('SELECT * FROM t', IN_BINARY),
  )
  const { statements } = await simplestOf(plan, losesNan(true))
  expect(statements).toEqual(["extended SELECT 'nan'::DOUBLE"])
})

test.each([
  ['DOUBLE[]', '[nan, 1, 2, 3, 4, 5, 6, 7, 8, inf]', 'inf', "SELECT 'inf'::DOUBLE"],
  ['MAP(INTEGER, INTEGER)[]', '[{1 => 2}]', '=', "SELECT '{1=2}'::MAP(INTEGER, INTEGER)"],
])('an unparsable %s is reduced to its unparsable part', async (type, cell, bad, part) => {
  const garbles: Answers = ({ sql }) => {
    const [name, text] = literalIn(sql) ?? [type, cell]
    const right = rows([name, text])
    return [
      right,
      text.includes(bad) ? rows([name, `not ${name}: ${text.replace(bad, '?')}`]) : right,
    ]
  }
  const { statements } = await simplestOf(planOf(statement('SELECT a FROM t')), garbles)
  expect(statements).toEqual([`simple ${part}`])
})

test('a server without the extended protocol is not reported as failing on binary values', async () => {
  const closes: Answers = ({ delivery }) => {
    const lost: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: '' }
    return [rows(['INTEGER', '1']), delivery === 'simple' ? rows(['INTEGER', '1']) : lost]
  }
  const plan = planOf(statement('SELECT a FROM t', IN_BINARY))
  expect((await simplestOf(plan, closes)).statements).toEqual(['extended SELECT 1'])
})

test('a template with a different symptom is rejected', async () => {
  const rounds: Answers = ({ sql }) => {
    const literal = literalIn(sql)
    if (literal) return [rows(literal), rows([literal[0], '7'])]
    return [rows(['DOUBLE', 'nan']), rows(['DOUBLE', null])]
  }
  const { asked, statements } = await simplestOf(planOf(statement('SELECT a FROM t')), rounds)
  expect(statements).toBeUndefined()
  expect(asked).toEqual(["simple SELECT 'nan'::DOUBLE"])
})

test('a bug in every query reduces to a plain query', async () => {
  const fails: Answers = ({ sql }) => {
    if (sql === 'BEGIN') return [DONE, DONE]
    return [rows(['INTEGER', '1']), { kind: 'error', errorClass: 'internal', message: 'm' }]
  }
  const plan = planOf(
    statement('BEGIN'),
    statement('SELECT max(a) FROM t', { delivery: 'prepared' }),
  )
  expect((await simplestOf(plan, fails)).statements).toEqual(['prepared SELECT 1'])
})

test.each([
  ['only its own query is wrong', /FROM t/, undefined, 1],
  ['a plain query is wrong after them', /FROM t|range\(3/, 2, 2],
])('the earlier steps are run once for all plain queries: %s', async (_, wrong, steps, times) => {
  const error: Outcome = { kind: 'error', errorClass: 'internal', message: 'm' }
  const isBegun = (plan: Plan) => statementsOf(plan)[0]?.sql === 'BEGIN'
  const trialOf = (plan: Plan) =>
    judged(evidenceOf(plan, ({ sql }) => [DONE, isBegun(plan) && wrong.test(sql) ? error : DONE]))
  const trial = trialOf(planOf(statement('BEGIN'), statement('SELECT a FROM t')))
  const found = findFirstMismatch(trial)
  if (!found) throw new Error('the case shows nothing')
  const ran: Plan[] = []
  const run = async (plan: Plan) => {
    ran.push(plan)
    return trialOf(plan)
  }
  const { shown } = await tryTemplates({ trial, ...found }, lab, { run })
  expect(shown?.trial.evidence.plan.steps.length).toBe(steps)
  expect(ran.filter(isBegun)).toHaveLength(times)
})

test('a protocol violation on non-ASCII text reduces to the simplest such text', async () => {
  const breaks: Answers = ({ sql }) => {
    const text = sql.includes('é') ? 'é𝄞' : 'plain'
    const broken: Outcome = { kind: 'violation', what: 'a row of 4 bytes', hex: '' }
    return [
      rows(['VARCHAR', text]),
      sql.includes('FROM t') || text !== 'plain' ? broken : rows(['VARCHAR', text]),
    ]
  }
  const { statements } = await simplestOf(planOf(statement('SELECT a FROM t')), breaks)
  expect(statements).toEqual(["simple SELECT 'é𝄞'"])
})

test('a template that fails for a different reason is rejected', async () => {
  const fails: Answers = ({ sql }) => {
    const message = sql.includes('max') ? 'no function max' : 'no function range'
    const error: Outcome = { kind: 'error', errorClass: 'catalog', message }
    return [rows(['INTEGER', '1']), /max|range/.test(sql) ? error : rows(['INTEGER', '1'])]
  }
  const { asked, statements } = await simplestOf(planOf(statement('SELECT max(a) FROM t')), fails)
  expect(asked).toContain('simple SELECT * FROM range(3)')
  expect(statements).toBeUndefined()
})

function found(kind: MismatchKind): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: kind,
    stepIndex: 0,
    summary: '',
    reference: '',
    subject: '',
    ignored: [],
  }
}

test.each<[MismatchKind, Outcome, Outcome, readonly string[]]>([
  [
    'value',
    rows(['INTEGER', '1'], ['TIME', '01:02:03.000004']),
    rows(['INTEGER', '1'], ['TIME', '01:02:03.000000']),
    ["SELECT '2000-01-01 01:02:03.000004'::TIMESTAMP", "SELECT '01:02:03.000004'::TIME"],
  ],
  [
    'type',
    rows(['DATE', '2000-01-01']),
    rows(['TIMESTAMP', '2000-01-01 00:00:00.000000']),
    ['SELECT NULL::TIMESTAMP', 'SELECT NULL::DATE'],
  ],
  [
    'protocol',
    rows(['VARCHAR', 'é'], ['VARCHAR', 'e']),
    { kind: 'violation', what: 'a row is too short', hex: '' },
    ["SELECT 'é'::VARCHAR"],
  ],
  [
    'row-count',
    rows(['DATE', '2000-01-01']),
    rows(),
    ["SELECT '2000-01-01 00:00:00'::TIMESTAMP", "SELECT '2000-01-01'::DATE"],
  ],
  [
    'hang',
    rows(['DATE[]', '["2000-01-01"]'], ['INTEGER', '1']),
    { kind: 'unknown', reason: 'timeout', detail: '' },
    ["SELECT '2000-01-01'::DATE", "SELECT '1'::INTEGER", "SELECT '[2000-01-01]'::DATE[]"],
  ],
  ['order', rows(['DATE', '2000-01-01']), rows(), []],
])('builds the literal queries for a mismatch of kind %s', (kind, reference, subject, queries) => {
  const evidence = evidenceOf(planOf(statement('SELECT 1')), () => [reference, subject])
  expect(buildLiteralQueries(evidence, found(kind), lab.types)).toEqual(queries)
})

test.each([
  ['0044-03-15 BC', 'DATE', ['0044-03-15 00:00:00 BC TIMESTAMP']],
  [
    '0044-03-15 01:02:03.000000+00 BC',
    'TIMESTAMP WITH TIME ZONE',
    ['0044-03-15 01:02:03.000000 BC TIMESTAMP'],
  ],
  ['23:59:59.999999-15:59:59', 'TIME WITH TIME ZONE', ['2000-01-01 23:59:59.999999 TIMESTAMP']],
  ['infinity', 'DATE', ['infinity TIMESTAMP']],
  ['[true, NULL]', 'BOOLEAN[]', ['[1, NULL] INTEGER[]']],
  ['[]', 'BOOLEAN[]', ['[] INTEGER[]']],
  ['7', 'UTINYINT', ['7 INTEGER', '7 BIGINT', '7 HUGEINT']],
  ['1.5', 'FLOAT', ['1.5 DOUBLE']],
  ['x', 'VARCHAR', []],
])('%s of %s in simpler types', (cell, type, simpler) => {
  expect(suggestSimplerTypes(cell, type).map((value) => `${value.cell} ${value.type}`)).toEqual(
    simpler,
  )
})

test('a value that hangs the server is found in the SQL if the result of the reference is unreadable', async () => {
  const sql =
    "SELECT * FROM (VALUES ('00:00:00'::TIME_NS, '12:00:00'::TIME), (NULL, '24:00:00'::TIME))"
  const { statements } = await simplestOf(planOf(statement(sql)), (sent) => {
    const right: Outcome = sent.sql.includes('TIME_NS')
      ? { kind: 'error', errorClass: 'not-sent', message: 'it cannot be read' }
      : rows(['TIME', '12:00:00.000000'])
    return [
      right,
      sent.sql.includes('24:00') ? { kind: 'unknown', reason: 'timeout', detail: '' } : right,
    ]
  })
  expect(statements).toEqual(["simple SELECT '24:00:00'::TIME"])
})

test('the whole wrong value is still tried alone when time has run out', async () => {
  const answers: Answers = () => [rows(['INTEGER[]', '[1, 2]']), rows(['INTEGER[]', '[1, 3]'])]
  const trial = judged(evidenceOf(planOf(statement('SELECT v FROM t')), answers))
  const found = findFirstMismatch(trial)
  if (!found) throw new Error('the case shows nothing')
  const run = async (plan: Plan) => judged(evidenceOf(plan, answers))
  const { shown, executions } = await tryTemplates({ trial, ...found }, lab, {
    run,
    shouldStop: () => true,
  })
  expect(executions).toBe(1)
  expect(shown?.trial.evidence.plan.steps).toMatchObject([
    { statement: { sql: "SELECT '[1, 2]'::INTEGER[]" } },
  ])
})

test.each([
  ['every date is wrong', () => null, '2024-03-15'],
  ['only dates BC are wrong', (cell: string) => cell, '0044-03-15 (BC)'],
  ['ordinary dates are wrong in a different way', () => '2024-03-16', '0044-03-15 (BC)'],
])('the repro has the most ordinary value with the same symptom: %s', async (_, send, shown) => {
  const answers: Answers = ({ sql }) => {
    if (sql.includes('TIMESTAMP')) return [DONE, DONE]
    return sql.includes('2024')
      ? [rows(['DATE', '2024-03-15']), rows(['DATE', send('2024-03-15')])]
      : [rows(['DATE', '0044-03-15 BC']), rows(['DATE', null])]
  }
  const run = async (plan: Plan) => judged(evidenceOf(plan, answers))
  const trial = await run(planOf(statement('FROM t')))
  const found = findFirstMismatch(trial)
  const result = found && (await tryTemplates({ trial, ...found }, lab, { run }))
  expect(result?.shown?.trial.evidence.plan.steps).toMatchObject([
    { statement: { sql: `SELECT '${shown}'::DATE` } },
  ])
})
