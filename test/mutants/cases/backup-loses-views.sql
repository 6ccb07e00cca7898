-- detected by: cluster-guarantees
CREATE VIEW v AS SELECT 1 AS n;
-- @fault backup leader
