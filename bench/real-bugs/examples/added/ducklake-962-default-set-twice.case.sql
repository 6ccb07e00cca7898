-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.rooms (id INTEGER, beds INTEGER);
BEGIN;
ALTER TABLE ${db:lake}.main.rooms ALTER beds SET DEFAULT 1;
ALTER TABLE ${db:lake}.main.rooms ALTER beds SET DEFAULT 2;
COMMIT;
INSERT INTO ${db:lake}.main.rooms (id) VALUES (7);
SELECT * FROM ${db:lake}.main.rooms;
