import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { listInputs } from '../../../src/triage/group/write-kind.js'

const SETUP = `-- goldeneye case 1
CREATE SEQUENCE ids;
CREATE SEQUENCE other_ids;
CREATE TABLE source (k INTEGER);
CREATE TABLE unrelated (k INTEGER);
CREATE VIEW v AS FROM source;
CREATE TABLE t (k INTEGER);
CREATE TABLE numbered (k INTEGER DEFAULT nextval('ids'), n INTEGER);
`

test.each([
  ['INSERT INTO t VALUES (1)', []],
  ["INSERT INTO t VALUES (nextval('other_ids'))", ['other_ids']],
  ['INSERT INTO t FROM v', ['source', 'v']],
  ['INSERT INTO numbered (n) VALUES (1)', ['ids']],
])('%s reads %j', (sql, inputs) => {
  const { plan } = parseCase(`${SETUP}${sql};\n`, 'case')
  expect([...listInputs(plan, plan.steps.length - 1)].sort()).toEqual(inputs)
})
