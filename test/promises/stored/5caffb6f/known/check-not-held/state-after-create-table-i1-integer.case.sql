-- goldeneye case 1
-- finding: GE-6494d159   oracle: state   kind: state
-- known: https://example.org/check-not-held
-- reason: the mutant check-not-held
-- applies: profile=lab
-- match: oracle=state kind=state skeleton="CREATE TABLE i1(i2 INTEGER CHECK (INTEGER))" types="" shows="constraints" effect="missing"
-- answers: 074ab75aeec5
-- @session a
CREATE TABLE t (c INTEGER CHECK (0));
