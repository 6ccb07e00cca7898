-- goldeneye case 1
-- finding: GE-1119d034   oracle: differential   kind: row-count
-- known: https://example.org/failed-commit-keeps-rows
-- reason: the mutant failed-commit-keeps-rows
-- applies: profile=lab
-- match: oracle=differential kind=row-count skeleton="SELECT INTEGER FROM i1.i2" types="INTEGER" shows="more rows" after="COMMIT" effect="extra" cause="an earlier COMMIT has no effect"
-- answers: 8bc4bb93be1d
-- @session a
CREATE TABLE "${schema}".t (c INTEGER PRIMARY KEY);
CREATE TABLE "${schema}".ducklake_tag (d INTEGER);
BEGIN;
INSERT INTO "${schema}".t VALUES (0);
INSERT INTO "${schema}".ducklake_tag VALUES (0);
-- @session b
INSERT INTO "${schema}".t VALUES (0);
-- @session a
COMMIT;
SELECT 0 FROM "${schema}".ducklake_tag;
