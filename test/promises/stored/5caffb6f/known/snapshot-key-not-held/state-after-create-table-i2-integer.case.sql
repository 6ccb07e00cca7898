-- goldeneye case 1
-- finding: GE-39af744a   oracle: state   kind: state
-- known: https://example.org/snapshot-key-not-held
-- reason: the mutant snapshot-key-not-held
-- applies: profile=lab
-- match: oracle=state kind=state skeleton="CREATE TABLE i1.i2(i3 INTEGER PRIMARY KEY)" types="" shows="columns" effect="changed"
-- answers: be06f2468174
-- @session a
CREATE TABLE "${schema}".ducklake_snapshot (c INTEGER PRIMARY KEY);
