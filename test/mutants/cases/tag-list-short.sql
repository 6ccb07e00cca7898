-- detected by: differential
CREATE TABLE "${schema}".ducklake_tag (key VARCHAR, value VARCHAR);
INSERT INTO "${schema}".ducklake_tag VALUES ('a', 'b');
-- @compare rows=ordered because one row, whose list has one element
SELECT (SELECT list({'key': key, 'value': value}) FROM "${schema}".ducklake_tag) AS tags;
