-- detected by: node-agreement
-- @node leader
CREATE TABLE "${schema}".ducklake_view (view_id BIGINT, end_snapshot BIGINT);
INSERT INTO "${schema}".ducklake_view VALUES (1, NULL);
UPDATE "${schema}".ducklake_view SET end_snapshot = 2;
