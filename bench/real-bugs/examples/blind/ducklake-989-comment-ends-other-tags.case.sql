-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.items (id INTEGER);
COMMENT ON TABLE ${db:lake}.main.items IS 'daily';
COMMENT ON TABLE ${db:lake}.main.items IS 'weekly';
COMMENT ON TABLE ${db:lake}.main.items IS 'yearly';
SELECT end_snapshot FROM __ducklake_metadata_${db:lake}.ducklake_tag WHERE value = 'daily';
