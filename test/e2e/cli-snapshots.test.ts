import { expect, test } from 'vitest'
import { expectExit, lab, newProject, SMALL } from './check-project.js'
import { goldeneye, type Place } from './cli.js'

/** A slow machine must not cut a reduction short, or add progress lines. */
const STEADY = ['--reduce-budget', '10m', '--quiet']

/** Returns all that a command prints at the default width, without what varies between runs. */
async function print(place: Place, args: readonly string[], exitCode: number): Promise<string> {
  const { code, stdout, stderr } = await goldeneye(place, [...args, ...STEADY], { COLUMNS: '' })
  expect({ code, stderr }, stdout).toEqual({ code: exitCode, stderr: '' })
  expect(stdout.split('\n').filter((line) => line.length > 100 && !line.includes('npx '))).toEqual(
    [],
  )
  return stdout
    .replace(/(?: \([\da-f]{8}(?:-dirty)?\))? {2}seed \d+ {2}.*/, '  seed SEED  TIME')
    .replaceAll(/127\.0\.0\.1:\d+/g, 'ADDRESS_OF_NODE')
    .replaceAll(/\d+\.\d+\.\d+/g, 'X.Y.Z')
    .replaceAll(/reports\/[\w-]+/g, 'reports/RUN')
}

test('a healthy cluster', async () => {
  expect(
    await print(newProject(), ['replay', 'corpus', '--subject', 'lab'], 0),
  ).toMatchInlineSnapshot(`
    "goldeneye X.Y.Z  seed SEED  TIME
      subject  lab, 3 nodes, DuckDB X.Y.Z
    reference  duckdb vX.Y.Z
      cluster  replicated, writes through all nodes, linearizable reads, maximum lag 5.0 s

      ✓ corpus/a.sql  1 case  4 statements

     verdict  0 findings after 1 case, 4 statements (100% executed on both)
    evidence  checked whether the results are correct: 1 of 1 case
              checked whether the nodes agree: 1 of 1 case
      report  reports/RUN
    "
  `)
})

test('a server with several bugs', async () => {
  const place = newProject("SELECT '';\nSELECT '[NULL]'::INTEGER[];\nSELECT 'inf'::DOUBLE;\n")
  const subject = lab('empty-text-as-null+list-nulls-dropped+plus-inf')
  expect(await print(place, ['replay', 'corpus', ...subject], 1)).toMatchInlineSnapshot(`
    "goldeneye X.Y.Z  seed SEED  TIME
      subject  lab:mutant=empty-text-as-null+list-nulls-dropped+plus-inf,nodes=1, DuckDB X.Y.Z
    reference  duckdb vX.Y.Z

      ✗ corpus/a.sql  1 case  3 statements  3 findings

    WRONG RESULTS (2)
    ✗ VARCHAR: an empty string arrives as NULL                                               GE-fbed88cc
        SELECT '';

        expected  an empty string
        got       NULL
        corpus/a.sql:1  confirmed 2/2

    ✗ INTEGER[]: [NULL] arrives as []                                                        GE-d2c79a42
        SELECT '[NULL]'::INTEGER[];

        expected  [NULL]
        got       []
        corpus/a.sql:2  confirmed 2/2

    TYPES AND FORMATS (1)
    ✗ Values of type DOUBLE arrive in a wrong format: +Inf for inf                           GE-0f78870f
        SELECT 'inf'::DOUBLE;

        expected  inf
        got       +Inf
        corpus/a.sql:3  confirmed 2/2

      verdict  3 findings after 1 case, 3 statements (100% executed on both)
     evidence  3 of 3 findings reproduced
    reproduce  npx --no-install goldeneye replay reports/RUN/findings/GE-fbed88cc/case.sql --subject lab:nodes=1,mutant=empty-text-as-null+list-nulls-dropped+plus-inf
     show all  npx --no-install goldeneye report reports/RUN --verbose
         next  fix them, or mark them as known:
               npx --no-install goldeneye known add GE-fbed88cc GE-d2c79a42 GE-0f78870f --issue URL --reason "..."
       report  reports/RUN
    "
  `)
  const verbose = await expectExit(place, ['report', '--verbose'], 0)
  expect(verbose.match(/^ {4}npx .* replay /gm)).toHaveLength(3)
})

test('a regression', async () => {
  const place = newProject("SELECT '';\n")
  await expectExit(place, ['check', '--subject', 'lab:nodes=1', ...SMALL], 0)
  expect(
    await print(place, ['check', 'corpus', ...lab('empty-text-as-null')], 1),
  ).toMatchInlineSnapshot(`
    "goldeneye X.Y.Z  seed SEED  TIME
      subject  lab:mutant=empty-text-as-null,nodes=1, DuckDB X.Y.Z
    reference  duckdb vX.Y.Z

      ✗ corpus/a.sql  1 case  1 statement  1 finding

    WRONG RESULTS (1)
    ✗ VARCHAR: an empty string arrives as NULL                                               GE-fbed88cc
        SELECT '';

        expected  an empty string
        got       NULL
        corpus/a.sql #0  confirmed 1/1

      verdict  1 check regressed in 1 case; 1 case, 15 checks passed
     evidence  1 of 1 finding reproduced
    reproduce  npx --no-install goldeneye check corpus/corpus-a-sql-3efd82 --subject lab:nodes=1,mutant=empty-text-as-null
         next  fix the regressions and run check --last-failed, or accept them with
               check --last-failed --update
       report  reports/RUN
    "
  `)
})

test('nodes that differ', async () => {
  const place = newProject('CREATE TABLE t AS SELECT uuid() AS c;\n')
  const printed = await print(
    place,
    ['replay', 'corpus', '--subject', 'lab:nodes=2,mutant=volatile-per-node'],
    1,
  )
  expect(printed.replaceAll(/\([\da-f-]{36}\)/g, '(UUID)')).toMatchInlineSnapshot(`
    "goldeneye X.Y.Z  seed SEED  TIME
      subject  lab:mutant=volatile-per-node,nodes=2, 2 nodes, DuckDB X.Y.Z
    reference  duckdb vX.Y.Z
      cluster  replicated, writes through all nodes, linearizable reads, maximum lag 5.0 s
               the nodes DIFFER after 1 of 1 case

      ✗ corpus/a.sql  1 case  1 statement  1 finding

    LOST OR CORRUPTED DATA (1)
    ✗ CREATE TABLE t AS SELECT uuid() leaves different values on the nodes                   GE-202c69d2
        CREATE TABLE t AS SELECT uuid();  -- the wrong write, through ADDRESS_OF_NODE
        SELECT * FROM t;  -- on each node

        ADDRESS_OF_NODE  table t: 1 row: (UUID)
        ADDRESS_OF_NODE  table t: 1 row: (UUID)

    not compared: 1 × values of column c: the result of the reference is nondeterministic
    not compared: 1 × column c of rows:t: the final state of the reference is nondeterministic

       verdict  1 finding after 1 case, 1 statement (100% executed on both)
      evidence  1 of 1 finding reproduced
    not tested  2 columns not compared
     reproduce  npx --no-install goldeneye replay reports/RUN/findings/GE-202c69d2/case.sql --subject lab:nodes=2,mutant=volatile-per-node
          next  fix it, or mark it as known:
                npx --no-install goldeneye known add GE-202c69d2 --issue URL --reason "..."
        report  reports/RUN
    "
  `)
})
