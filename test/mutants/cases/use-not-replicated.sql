-- goldeneye case 1
-- detected by: node-agreement
CREATE TABLE ${schema}.t (v VARCHAR);
CREATE SCHEMA ${schema:other};
USE ${schema:other};
INSERT INTO ${schema}.t VALUES (current_schema());
