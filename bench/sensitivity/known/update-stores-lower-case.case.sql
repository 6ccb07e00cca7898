-- goldeneye case 1
-- known: https://example.org/2
-- reason: the server stores a note in lower case
-- match: oracle=differential kind=value skeleton="SELECT i1 FROM i2" types="VARCHAR" shows="VARCHAR: another text" after="UPDATE i1 SET i2 = upper(i3)"
CREATE TABLE t (name VARCHAR, note VARCHAR);
INSERT INTO t (name) VALUES ('Ada');
UPDATE t SET note = upper(name);
SELECT note FROM t;
