-- goldeneye case 1
-- known: https://example.org/3
-- reason: the server stores a random token
-- match: oracle=differential kind=value skeleton="SELECT i1 FROM i2" types="VARCHAR" shows="VARCHAR: another text" after="UPDATE i1 SET i2 = md5(i3)"
CREATE TABLE t (name VARCHAR, token VARCHAR);
INSERT INTO t (name) VALUES ('Ada');
UPDATE t SET token = md5(name);
SELECT token FROM t;
