-- goldeneye case 1
-- finding: GE-8dbfcddc   oracle: state   kind: state
-- known: https://example.org/random-as-constant
-- reason: the mutant random-as-constant
-- applies: profile=lab
-- match: oracle=state kind=state skeleton="CREATE TABLE i1(i2 VARCHAR); INSERT INTO i1 VALUES (random())" types="" shows="varying values" effect="changed"
-- answers: 258767e0b347
-- @volatile r
-- @session a
CREATE TABLE t (r VARCHAR);
INSERT INTO t VALUES (random()), (random());
