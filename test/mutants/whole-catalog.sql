-- goldeneye case 1
-- @volatile snapshot_time
-- @session a
-- @session b
-- @node follower
-- @session a
-- @expect ok
ATTACH ':memory:' AS "${db:meta}";
-- @expect catalog
-- @compare rows=count because the type of a bare NULL is not determined
SELECT NULL AS ge_probe FROM "${db:meta}"."main".ducklake_metadata LIMIT 1;
-- @delivery prepared
-- @expect ok
BEGIN TRANSACTION;
-- @expect ok
-- @batch

CREATE TABLE "${db:meta}"."main".ducklake_metadata(key VARCHAR NOT NULL, value VARCHAR NOT NULL, scope VARCHAR, scope_id BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_snapshot(snapshot_id BIGINT PRIMARY KEY, snapshot_time TIMESTAMPTZ, schema_version BIGINT, next_catalog_id BIGINT, next_file_id BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_snapshot_changes(snapshot_id BIGINT PRIMARY KEY, changes_made VARCHAR, author VARCHAR, commit_message VARCHAR, commit_extra_info VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_schema(schema_id BIGINT PRIMARY KEY, schema_uuid UUID, begin_snapshot BIGINT, end_snapshot BIGINT, schema_name VARCHAR, path VARCHAR, path_is_relative BOOLEAN);
CREATE TABLE "${db:meta}"."main".ducklake_table(table_id BIGINT, table_uuid UUID, begin_snapshot BIGINT, end_snapshot BIGINT, schema_id BIGINT, table_name VARCHAR, path VARCHAR, path_is_relative BOOLEAN);
CREATE TABLE "${db:meta}"."main".ducklake_view(view_id BIGINT, view_uuid UUID, begin_snapshot BIGINT, end_snapshot BIGINT, schema_id BIGINT, view_name VARCHAR, dialect VARCHAR, sql VARCHAR, column_aliases VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_tag(object_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, key VARCHAR, value VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_column_tag(table_id BIGINT, column_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, key VARCHAR, value VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_data_file(data_file_id BIGINT PRIMARY KEY, table_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, file_order BIGINT, path VARCHAR, path_is_relative BOOLEAN, file_format VARCHAR, record_count BIGINT, file_size_bytes BIGINT, footer_size BIGINT, row_id_start BIGINT, partition_id BIGINT, encryption_key VARCHAR, mapping_id BIGINT, partial_max BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_file_column_stats(data_file_id BIGINT, table_id BIGINT, column_id BIGINT, column_size_bytes BIGINT, value_count BIGINT, null_count BIGINT, min_value VARCHAR, max_value VARCHAR, contains_nan BOOLEAN, extra_stats VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_file_variant_stats(data_file_id BIGINT, table_id BIGINT, column_id BIGINT, variant_path VARCHAR, shredded_type VARCHAR, column_size_bytes BIGINT, value_count BIGINT, null_count BIGINT, min_value VARCHAR, max_value VARCHAR, contains_nan BOOLEAN, extra_stats VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_delete_file(delete_file_id BIGINT PRIMARY KEY, table_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, data_file_id BIGINT, path VARCHAR, path_is_relative BOOLEAN, format VARCHAR, delete_count BIGINT, file_size_bytes BIGINT, footer_size BIGINT, encryption_key VARCHAR, partial_max BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_column(column_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, table_id BIGINT, column_order BIGINT, column_name VARCHAR, column_type VARCHAR, initial_default VARCHAR, default_value VARCHAR, nulls_allowed BOOLEAN, parent_column BIGINT, default_value_type VARCHAR, default_value_dialect VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_table_stats(table_id BIGINT, record_count BIGINT, next_row_id BIGINT, file_size_bytes BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_table_column_stats(table_id BIGINT, column_id BIGINT, contains_null BOOLEAN, contains_nan BOOLEAN, min_value VARCHAR, max_value VARCHAR, extra_stats VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_partition_info(partition_id BIGINT, table_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_partition_column(partition_id BIGINT, table_id BIGINT, partition_key_index BIGINT, column_id BIGINT, transform VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_file_partition_value(data_file_id BIGINT, table_id BIGINT, partition_key_index BIGINT, partition_value VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_files_scheduled_for_deletion(data_file_id BIGINT, path VARCHAR, path_is_relative BOOLEAN, schedule_start TIMESTAMPTZ);
CREATE TABLE "${db:meta}"."main".ducklake_inlined_data_tables(table_id BIGINT, table_name VARCHAR, schema_version BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_column_mapping(mapping_id BIGINT, table_id BIGINT, type VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_name_mapping(mapping_id BIGINT, column_id BIGINT, source_name VARCHAR, target_field_id BIGINT, parent_column BIGINT, is_partition BOOLEAN);
CREATE TABLE "${db:meta}"."main".ducklake_schema_versions(begin_snapshot BIGINT, schema_version BIGINT, table_id BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_macro(schema_id BIGINT, macro_id BIGINT, macro_name VARCHAR, begin_snapshot BIGINT, end_snapshot BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_macro_impl(macro_id BIGINT, impl_id BIGINT, dialect VARCHAR, sql VARCHAR, type VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_macro_parameters(macro_id BIGINT, impl_id BIGINT, column_id BIGINT, parameter_name VARCHAR, parameter_type VARCHAR, default_value VARCHAR, default_value_type VARCHAR);
CREATE TABLE "${db:meta}"."main".ducklake_sort_info(sort_id BIGINT, table_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT);
CREATE TABLE "${db:meta}"."main".ducklake_sort_expression(sort_id BIGINT, table_id BIGINT, sort_key_index BIGINT, expression VARCHAR, dialect VARCHAR, sort_direction VARCHAR, null_order VARCHAR);
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (0, TIMESTAMPTZ '2026-01-01 00:00:00.000000+00', 0, 1, 0);
INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (0, 'created_schema:"main"', NULL, NULL, NULL);
INSERT INTO "${db:meta}"."main".ducklake_metadata (key, value) VALUES ('version', '1.0'), ('created_by', 'DuckDB d8cdaa33fd'), ('data_path', 'data/'), ('encrypted', 'false');
INSERT INTO "${db:meta}"."main".ducklake_schema VALUES (0, UUID '01a202d7-0000-7000-8000-000000000000', 0, NULL, 'main', 'main/', true);

-- @end
-- @delivery prepared
-- @expect ok
COMMIT;
-- @session b
-- @expect ok
-- @compare rows=count because the type of a bare NULL is not determined
SELECT NULL AS ge_probe FROM "${db:meta}"."main".ducklake_metadata LIMIT 1;
-- @delivery prepared results=binary fetch=30
-- @expect ok
-- @compare rows=bag because no total ORDER BY
-- @batch

SELECT key, value, scope, scope_id FROM "${db:meta}"."main".ducklake_metadata

-- @end
;
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @session a
-- @delivery extended
-- @expect ok
BEGIN TRANSACTION;
-- @delivery extended results=binary
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (1, TIMESTAMPTZ '2026-01-01 00:01:30.000001+00', 1, 2, 0);INSERT INTO "${db:meta}"."main".ducklake_table VALUES (1, '01a202d7-0000-7000-8000-000000010000', 1, NULL, 0, 'Mixed Case', '01a202d7-0000-7000-8000-000000010000/', true);INSERT INTO "${db:meta}"."main".ducklake_column VALUES (1, 1, NULL, 1, 1, 'id', 'int32', NULL, 'NULL', false, NULL, 'literal', 'duckdb'), (2, 1, NULL, 1, 2, 'v', 'varchar', 'x''y', 'x''y', true, NULL, 'literal', 'duckdb'), (3, 1, NULL, 1, 3, 'd', 'float64', NULL, 'NULL', true, NULL, 'literal', 'duckdb');INSERT INTO "${db:meta}"."main".ducklake_inlined_data_tables VALUES (1, 'ducklake_inlined_data_1_1', 1);CREATE TABLE IF NOT EXISTS "${db:meta}"."main".ducklake_inlined_data_1_1(row_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, id INTEGER, v VARCHAR, d DOUBLE);INSERT INTO "${db:meta}"."main".ducklake_schema_versions VALUES (1, 1, 1);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (1, 'created_table:"main"."Mixed Case"', NULL, NULL, NULL);
-- @end
-- @expect ok
COMMIT;
-- @expect ok
BEGIN TRANSACTION;
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (2, TIMESTAMPTZ '2026-01-01 00:03:00.000002+00', 1, 2, 1);INSERT INTO "${db:meta}"."main".ducklake_table_stats VALUES (1, 23, 23, 553);INSERT INTO "${db:meta}"."main".ducklake_table_column_stats VALUES (1, 1, false, NULL, '22', '45', NULL), (1, 2, false, NULL, 'it''s 000022', 'it''s 000045', NULL), (1, 3, false, false, '22.5', '45.5', NULL);INSERT INTO "${db:meta}"."main".ducklake_data_file VALUES (0, 1, 2, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000050001.parquet', true, 'parquet', 23, 553, 225, 0, NULL, NULL, NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_file_column_stats VALUES (0, 1, 1, 50, 23, 0, '22', '45', NULL, NULL), (0, 1, 2, 50, 23, 0, 'it''s 000022', 'it''s 000045', NULL, NULL), (0, 1, 3, 50, 23, 0, '22.5', '45.5', false, NULL);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (2, 'inserted_into_table:1', NULL, NULL, NULL);
-- @end
-- @expect ok
COMMIT;
-- @session b
-- @delivery extended
-- @expect ok
-- @compare rows=bag because no total ORDER BY
-- @batch

SELECT end_snapshot AS col1, row_id AS col2
FROM "${db:meta}"."main".ducklake_inlined_data_1_1 inlined_data
WHERE inlined_data.end_snapshot >= 1 AND inlined_data.end_snapshot <= 2
-- @end
;
-- @expect ok
-- @compare rows=ordered because one row
SELECT COUNT(*) AS ge_count FROM "${db:meta}"."main".ducklake_inlined_data_1_1;
-- @expect ok
BEGIN TRANSACTION;
-- @delivery prepared
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (3, TIMESTAMPTZ '2026-01-01 00:04:30.000003+00', 2, 3, 2);INSERT INTO "${db:meta}"."main".ducklake_table VALUES (2, '01a202d7-0000-7000-8000-0000000d0000', 3, NULL, 0, 'we''ird "s', '01a202d7-0000-7000-8000-0000000d0000/', true);INSERT INTO "${db:meta}"."main".ducklake_column VALUES (1, 3, NULL, 2, 1, 'id', 'int32', NULL, 'NULL', true, NULL, 'literal', 'duckdb'), (2, 3, NULL, 2, 2, 'w', 'int32', NULL, 'NULL', true, NULL, 'literal', 'duckdb');INSERT INTO "${db:meta}"."main".ducklake_inlined_data_tables VALUES (2, 'ducklake_inlined_data_2_2', 2);CREATE TABLE IF NOT EXISTS "${db:meta}"."main".ducklake_inlined_data_2_2(row_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, id INTEGER, w INTEGER);INSERT INTO "${db:meta}"."main".ducklake_table_stats VALUES (2, 9, 9, 399);INSERT INTO "${db:meta}"."main".ducklake_table_column_stats VALUES (2, 1, false, NULL, '8', '17', NULL), (2, 2, false, NULL, '8', '17', NULL);INSERT INTO "${db:meta}"."main".ducklake_data_file VALUES (1, 2, 3, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-0000000d0001.parquet', true, 'parquet', 9, 399, 225, 0, NULL, NULL, NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_file_column_stats VALUES (1, 2, 1, 36, 9, 0, '8', '17', NULL, NULL), (1, 2, 2, 36, 9, 0, '8', '17', NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_schema_versions VALUES (3, 2, 2);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (3, 'created_table:"main"."we''ird ""s",inserted_into_table:2', NULL, NULL, NULL);
-- @end
-- @delivery prepared
-- @expect ok
COMMIT;
-- @delivery prepared
-- @expect ok
BEGIN TRANSACTION;
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (4, TIMESTAMPTZ '2026-01-01 00:06:00.000004+00', 2, 3, 4);UPDATE "${db:meta}"."main".ducklake_table_stats SET record_count=15, file_size_bytes=1065, next_row_id=15 WHERE table_id=2;
WITH new_values(tid, cid, new_contains_null, new_contains_nan, new_min, new_max, new_extra_stats) AS (
VALUES (2, 1, false, NULL, '8', '3706', NULL),(2, 2, false, NULL, '8', '3706', NULL)
)
UPDATE "${db:meta}"."main".ducklake_table_column_stats
SET contains_null=CAST(new_contains_null AS BOOLEAN), contains_nan=CAST(new_contains_nan AS BOOLEAN), min_value=new_min, max_value=new_max, extra_stats=new_extra_stats
FROM new_values
WHERE table_id=tid AND column_id=cid;INSERT INTO "${db:meta}"."main".ducklake_data_file VALUES (2, 2, 4, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000110001.parquet', true, 'parquet', 3, 333, 225, 9, NULL, NULL, NULL, NULL), (3, 2, 4, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000110002.parquet', true, 'parquet', 3, 333, 225, 12, NULL, NULL, NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_file_column_stats VALUES (2, 2, 1, 30, 3, 0, '3702', '3705', NULL, NULL), (2, 2, 2, 30, 3, 0, '3702', '3705', NULL, NULL), (3, 2, 1, 30, 3, 0, '3703', '3706', NULL, NULL), (3, 2, 2, 30, 3, 0, '3703', '3706', NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (4, 'inserted_into_table:2', 'ge', 'operation 17', '{}');
-- @end
-- @expect ok
COMMIT;
-- @expect ok
BEGIN TRANSACTION;
-- @delivery prepared results=binary
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @compare rows=bag because no total ORDER BY
-- @batch

WITH col_1_stats AS MATERIALIZED (
SELECT data_file_id, value_count, max_value, min_value
FROM "${db:meta}"."main".ducklake_file_column_stats
WHERE column_id = 1 AND table_id = 2
)
SELECT data.data_file_id, del.delete_file_id, data.record_count, data.path AS data_path, data.path_is_relative AS data_path_is_relative, data.file_size_bytes AS data_file_size_bytes, data.footer_size AS data_footer_size, data.row_id_start, data.mapping_id, del.path AS del_path, del.path_is_relative AS del_path_is_relative, del.file_size_bytes AS del_file_size_bytes, del.footer_size AS del_footer_size, del.format AS del_format, del.begin_snapshot
FROM "${db:meta}"."main".ducklake_data_file data

LEFT JOIN (
    SELECT *
    FROM "${db:meta}"."main".ducklake_delete_file
    WHERE table_id=2  AND 4 >= begin_snapshot AND (4 < end_snapshot OR end_snapshot IS NULL)
    ) del USING (data_file_id)
WHERE data.table_id=2 AND 4 >= data.begin_snapshot AND (4 < data.end_snapshot OR data.end_snapshot IS NULL) AND (data.data_file_id NOT IN (SELECT data_file_id FROM col_1_stats) OR data.data_file_id IN (SELECT data_file_id FROM col_1_stats WHERE (value_count IS NULL OR value_count > 0) AND (max_value IS NULL OR min_value IS NULL OR (1 BETWEEN TRY_CAST(min_value AS INTEGER) AND TRY_CAST(max_value AS INTEGER)))))

-- @end
;
-- @delivery extended results=binary
-- @expect ok
-- @compare rows=bag because no total ORDER BY
-- @batch

WITH col_1_stats AS MATERIALIZED (
SELECT data_file_id, value_count, max_value, min_value
FROM "${db:meta}"."main".ducklake_file_column_stats
WHERE column_id = 1 AND table_id = 2
)
SELECT data.data_file_id, data.path AS data_path, data.path_is_relative AS data_path_is_relative, data.file_size_bytes AS data_file_size_bytes, data.footer_size AS data_footer_size, data.row_id_start, data.begin_snapshot, data.partial_max, data.mapping_id, del.path AS del_path, del.path_is_relative AS del_path_is_relative, del.file_size_bytes AS del_file_size_bytes, del.footer_size AS del_footer_size, del.format AS del_format
FROM "${db:meta}"."main".ducklake_data_file data

LEFT JOIN (
    SELECT *
    FROM "${db:meta}"."main".ducklake_delete_file
    WHERE table_id=2  AND 4 >= begin_snapshot AND (4 < end_snapshot OR end_snapshot IS NULL)
    ) del ON del.data_file_id = data.data_file_id
WHERE data.table_id=2 AND 4 >= data.begin_snapshot AND (4 < data.end_snapshot OR data.end_snapshot IS NULL) AND (data.data_file_id NOT IN (SELECT data_file_id FROM col_1_stats) OR data.data_file_id IN (SELECT data_file_id FROM col_1_stats WHERE (value_count IS NULL OR value_count > 0) AND (max_value IS NULL OR min_value IS NULL OR (1 BETWEEN TRY_CAST(min_value AS INTEGER) AND TRY_CAST(max_value AS INTEGER)))))

-- @end
;
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (5, TIMESTAMPTZ '2026-01-01 00:07:30.000005+00', 2, 3, 7);INSERT INTO "${db:meta}"."main".ducklake_delete_file VALUES (4, 2, 5, NULL, 1, 'ducklake-01a202d7-0000-7000-8000-0000001503e8-delete.parquet', true, 'parquet', 2, 802, 567, NULL, NULL), (5, 2, 5, NULL, 2, 'ducklake-01a202d7-0000-7000-8000-0000001503e9-delete.parquet', true, 'parquet', 2, 802, 567, NULL, NULL), (6, 2, 5, NULL, 3, 'ducklake-01a202d7-0000-7000-8000-0000001503ea-delete.parquet', true, 'parquet', 2, 802, 567, NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (5, 'deleted_from_table:2', NULL, NULL, NULL);
-- @end
-- @expect ok
COMMIT;
-- @delivery pipeline
-- @expect ok
BEGIN TRANSACTION;
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @compare rows=ordered because ORDER BY is total
-- @batch

WITH snapshot_ranges AS (
  SELECT
    begin_snapshot,
    COALESCE(
      LEAD(begin_snapshot) OVER (ORDER BY begin_snapshot),
      9223372036854775807
    ) AS end_snapshot,
	schema_version
	FROM "${db:meta}"."main".ducklake_schema_versions
	WHERE table_id=1
	ORDER BY begin_snapshot
)
SELECT data.data_file_id, data.record_count, data.row_id_start, data.begin_snapshot, data.end_snapshot, data.mapping_id, sr.schema_version , data.partial_max, data.partition_id, partition_info.keys, data.path AS data_path, data.path_is_relative AS data_path_is_relative, data.file_size_bytes AS data_file_size_bytes, data.footer_size AS data_footer_size, del.data_file_id AS del_data_file_id,del.delete_file_id AS del_delete_file_id, del.delete_count, del.begin_snapshot AS del_begin_snapshot, del.end_snapshot AS del_end_snapshot, del.partial_max AS del_partial_max, del.path AS del_path, del.path_is_relative AS del_path_is_relative, del.file_size_bytes AS del_file_size_bytes, del.footer_size AS del_footer_size, del.format AS del_format
FROM "${db:meta}"."main".ducklake_data_file data
LEFT JOIN snapshot_ranges sr
  ON data.begin_snapshot >= sr.begin_snapshot AND data.begin_snapshot < sr.end_snapshot
LEFT JOIN (
	SELECT *
    FROM "${db:meta}"."main".ducklake_delete_file
    WHERE table_id=1
) del USING (data_file_id)
LEFT JOIN (
   SELECT data_file_id, ARRAY_AGG(partition_value ORDER BY partition_key_index) keys
   FROM "${db:meta}"."main".ducklake_file_partition_value
   GROUP BY data_file_id
) partition_info USING (data_file_id)
WHERE data.table_id=1  AND data.end_snapshot is null
ORDER BY data.begin_snapshot, data.row_id_start, data.data_file_id, del.begin_snapshot
-- @end
;
-- @delivery pipeline results=binary
-- @expect catalog
-- @compare rows=count because the type of a bare NULL is not determined
SELECT NULL AS ge_probe FROM "${db:meta}"."main".ducklake_inlined_delete_1 LIMIT 1;
-- @delivery prepared fetch=2
-- @expect ok
-- @compare rows=ordered because ORDER BY is total
-- @batch

WITH snapshot_ranges AS (
  SELECT
    begin_snapshot,
    COALESCE(
      LEAD(begin_snapshot) OVER (ORDER BY begin_snapshot),
      9223372036854775807
    ) AS end_snapshot,
	schema_version
	FROM "${db:meta}"."main".ducklake_schema_versions
	WHERE table_id=2
	ORDER BY begin_snapshot
)
SELECT data.data_file_id, data.record_count, data.row_id_start, data.begin_snapshot, data.end_snapshot, data.mapping_id, sr.schema_version , data.partial_max, data.partition_id, partition_info.keys, data.path AS data_path, data.path_is_relative AS data_path_is_relative, data.file_size_bytes AS data_file_size_bytes, data.footer_size AS data_footer_size, del.data_file_id AS del_data_file_id,del.delete_file_id AS del_delete_file_id, del.delete_count, del.begin_snapshot AS del_begin_snapshot, del.end_snapshot AS del_end_snapshot, del.partial_max AS del_partial_max, del.path AS del_path, del.path_is_relative AS del_path_is_relative, del.file_size_bytes AS del_file_size_bytes, del.footer_size AS del_footer_size, del.format AS del_format
FROM "${db:meta}"."main".ducklake_data_file data
LEFT JOIN snapshot_ranges sr
  ON data.begin_snapshot >= sr.begin_snapshot AND data.begin_snapshot < sr.end_snapshot
LEFT JOIN (
	SELECT *
    FROM "${db:meta}"."main".ducklake_delete_file
    WHERE table_id=2
) del USING (data_file_id)
LEFT JOIN (
   SELECT data_file_id, ARRAY_AGG(partition_value ORDER BY partition_key_index) keys
   FROM "${db:meta}"."main".ducklake_file_partition_value
   GROUP BY data_file_id
) partition_info USING (data_file_id)
WHERE data.table_id=2  AND data.end_snapshot is null
ORDER BY data.begin_snapshot, data.row_id_start, data.data_file_id, del.begin_snapshot
-- @end
;
-- @delivery pipeline
-- @expect catalog
-- @compare rows=count because the type of a bare NULL is not determined
SELECT NULL AS ge_probe FROM "${db:meta}"."main".ducklake_inlined_delete_2 LIMIT 1;
-- @delivery prepared results=binary
-- @expect ok
-- @compare rows=bag because no total ORDER BY
-- @batch

SELECT table_id, column_id, record_count, next_row_id, file_size_bytes, contains_null, contains_nan, min_value, max_value, extra_stats
FROM "${db:meta}"."main".ducklake_table_stats
LEFT JOIN "${db:meta}"."main".ducklake_table_column_stats USING (table_id)
WHERE table_id = 2  AND record_count IS NOT NULL AND file_size_bytes IS NOT NULL
ORDER BY table_id;
-- @end
-- @delivery prepared fetch=7
-- @expect ok
-- @compare rows=bag because no total ORDER BY
-- @batch

SELECT data.data_file_id, data.record_count, data.file_size_bytes, stats.column_id, stats.value_count, stats.null_count, stats.min_value, stats.max_value, stats.contains_nan, stats.extra_stats
FROM "${db:meta}"."main".ducklake_data_file data
LEFT JOIN "${db:meta}"."main".ducklake_file_column_stats stats ON stats.data_file_id = data.data_file_id
WHERE data.table_id = 2 AND 5 >= data.begin_snapshot AND (5 < data.end_snapshot OR data.end_snapshot IS NULL)
ORDER BY data.data_file_id

-- @end
;
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (6, TIMESTAMPTZ '2026-01-01 00:09:00.000006+00', 2, 3, 10);INSERT INTO "${db:meta}"."main".ducklake_data_file VALUES (7, 2, 6, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000190001.parquet', true, 'parquet', 7, 377, 225, NULL, NULL, NULL, NULL, NULL), (8, 2, 6, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000190002.parquet', true, 'parquet', 1, 311, 225, NULL, NULL, NULL, NULL, NULL), (9, 2, 6, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000190003.parquet', true, 'parquet', 1, 311, 225, NULL, NULL, NULL, NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_file_column_stats VALUES (7, 2, 1, 36, 7, 0, '8', '17', NULL, NULL), (7, 2, 2, 36, 7, 0, '8', '17', NULL, NULL), (8, 2, 1, 30, 1, 0, '3702', '3705', NULL, NULL), (8, 2, 2, 30, 1, 0, '3702', '3705', NULL, NULL), (9, 2, 1, 30, 1, 0, '3703', '3706', NULL, NULL), (9, 2, 2, 30, 1, 0, '3703', '3706', NULL, NULL);
UPDATE "${db:meta}"."main".ducklake_delete_file SET end_snapshot = 6
WHERE delete_file_id = 4;
UPDATE "${db:meta}"."main".ducklake_data_file SET end_snapshot = 6
WHERE data_file_id = 1;
UPDATE "${db:meta}"."main".ducklake_data_file SET begin_snapshot = 6
WHERE data_file_id = 7;
UPDATE "${db:meta}"."main".ducklake_delete_file SET end_snapshot = 6
WHERE delete_file_id = 5;
UPDATE "${db:meta}"."main".ducklake_data_file SET end_snapshot = 6
WHERE data_file_id = 2;
UPDATE "${db:meta}"."main".ducklake_data_file SET begin_snapshot = 6
WHERE data_file_id = 8;
UPDATE "${db:meta}"."main".ducklake_delete_file SET end_snapshot = 6
WHERE delete_file_id = 6;
UPDATE "${db:meta}"."main".ducklake_data_file SET end_snapshot = 6
WHERE data_file_id = 3;
UPDATE "${db:meta}"."main".ducklake_data_file SET begin_snapshot = 6
WHERE data_file_id = 9;UPDATE "${db:meta}"."main".ducklake_table_stats SET record_count=9, file_size_bytes=999, next_row_id=15 WHERE table_id=2;
WITH new_values(tid, cid, new_contains_null, new_contains_nan, new_min, new_max, new_extra_stats) AS (
VALUES (2, 1, false, NULL, '8', '3706', NULL),(2, 2, false, NULL, '8', '3706', NULL)
)
UPDATE "${db:meta}"."main".ducklake_table_column_stats
SET contains_null=CAST(new_contains_null AS BOOLEAN), contains_nan=CAST(new_contains_nan AS BOOLEAN), min_value=new_min, max_value=new_max, extra_stats=new_extra_stats
FROM new_values
WHERE table_id=tid AND column_id=cid;INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (6, 'rewrite_delete:2', NULL, NULL, NULL);
-- @end
-- @expect ok
COMMIT;
-- @delivery prepared
-- @expect ok
BEGIN TRANSACTION;
-- @delivery prepared fetch=2
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @delivery pipeline
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (7, TIMESTAMPTZ '2026-01-01 00:10:30.000007+00', 3, 3, 10);INSERT INTO "${db:meta}"."main".ducklake_column VALUES (3, 7, NULL, 2, 3, 'e', 'int32', NULL, 'NULL', true, NULL, 'literal', 'duckdb');INSERT INTO "${db:meta}"."main".ducklake_inlined_data_tables VALUES (2, 'ducklake_inlined_data_2_3', 3);CREATE TABLE IF NOT EXISTS "${db:meta}"."main".ducklake_inlined_data_2_3(row_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, id INTEGER, w INTEGER, e INTEGER);INSERT INTO "${db:meta}"."main".ducklake_schema_versions VALUES (7, 3, 2);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (7, 'altered_table:2', NULL, NULL, NULL);
-- @end
-- @expect ok
COMMIT;
-- @delivery prepared
-- @expect ok
BEGIN TRANSACTION;
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (8, TIMESTAMPTZ '2026-01-01 00:12:00.000008+00', 3, 3, 12);UPDATE "${db:meta}"."main".ducklake_table_stats SET record_count=15, file_size_bytes=1665, next_row_id=21 WHERE table_id=2;
WITH new_values(tid, cid, new_contains_null, new_contains_nan, new_min, new_max, new_extra_stats) AS (
VALUES (2, 1, false, NULL, '8', '3706', NULL),(2, 2, false, NULL, '8', '3706', NULL),(2, 3, false, NULL, '3702', '3706', NULL)
)
UPDATE "${db:meta}"."main".ducklake_table_column_stats
SET contains_null=CAST(new_contains_null AS BOOLEAN), contains_nan=CAST(new_contains_nan AS BOOLEAN), min_value=new_min, max_value=new_max, extra_stats=new_extra_stats
FROM new_values
WHERE table_id=tid AND column_id=cid;INSERT INTO "${db:meta}"."main".ducklake_data_file VALUES (10, 2, 8, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000210001.parquet', true, 'parquet', 3, 333, 225, 15, NULL, NULL, NULL, NULL), (11, 2, 8, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000210002.parquet', true, 'parquet', 3, 333, 225, 18, NULL, NULL, NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_file_column_stats VALUES (10, 2, 1, 30, 3, 0, '3702', '3705', NULL, NULL), (10, 2, 2, 30, 3, 0, '3702', '3705', NULL, NULL), (10, 2, 3, 30, 3, 0, '3702', '3705', NULL, NULL), (11, 2, 1, 30, 3, 0, '3703', '3706', NULL, NULL), (11, 2, 2, 30, 3, 0, '3703', '3706', NULL, NULL), (11, 2, 3, 30, 3, 0, '3703', '3706', NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (8, 'inserted_into_table:2', NULL, NULL, NULL);
-- @end
-- @delivery extended
-- @expect ok
COMMIT;
-- @delivery pipeline
-- @expect ok
BEGIN TRANSACTION;
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @delivery pipeline results=binary
-- @expect ok
-- @compare rows=ordered because ORDER BY is total
-- @batch

WITH snapshot_ranges AS (
  SELECT
    begin_snapshot,
    COALESCE(
      LEAD(begin_snapshot) OVER (ORDER BY begin_snapshot),
      9223372036854775807
    ) AS end_snapshot,
	schema_version
	FROM "${db:meta}"."main".ducklake_schema_versions
	WHERE table_id=1
	ORDER BY begin_snapshot
)
SELECT data.data_file_id, data.record_count, data.row_id_start, data.begin_snapshot, data.end_snapshot, data.mapping_id, sr.schema_version , data.partial_max, data.partition_id, partition_info.keys, data.path AS data_path, data.path_is_relative AS data_path_is_relative, data.file_size_bytes AS data_file_size_bytes, data.footer_size AS data_footer_size, del.data_file_id AS del_data_file_id,del.delete_file_id AS del_delete_file_id, del.delete_count, del.begin_snapshot AS del_begin_snapshot, del.end_snapshot AS del_end_snapshot, del.partial_max AS del_partial_max, del.path AS del_path, del.path_is_relative AS del_path_is_relative, del.file_size_bytes AS del_file_size_bytes, del.footer_size AS del_footer_size, del.format AS del_format
FROM "${db:meta}"."main".ducklake_data_file data
LEFT JOIN snapshot_ranges sr
  ON data.begin_snapshot >= sr.begin_snapshot AND data.begin_snapshot < sr.end_snapshot
LEFT JOIN (
	SELECT *
    FROM "${db:meta}"."main".ducklake_delete_file
    WHERE table_id=1
) del USING (data_file_id)
LEFT JOIN (
   SELECT data_file_id, ARRAY_AGG(partition_value ORDER BY partition_key_index) keys
   FROM "${db:meta}"."main".ducklake_file_partition_value
   GROUP BY data_file_id
) partition_info USING (data_file_id)
WHERE data.table_id=1  AND data.file_size_bytes < 10000000 AND data.end_snapshot IS NULL
ORDER BY data.begin_snapshot, data.row_id_start, data.data_file_id, del.begin_snapshot
-- @end
;
-- @expect catalog
-- @compare rows=count because the type of a bare NULL is not determined
SELECT NULL AS ge_probe FROM "${db:meta}"."main".ducklake_inlined_delete_1 LIMIT 1;
-- @expect ok
-- @compare rows=ordered because ORDER BY is total
-- @batch

WITH snapshot_ranges AS (
  SELECT
    begin_snapshot,
    COALESCE(
      LEAD(begin_snapshot) OVER (ORDER BY begin_snapshot),
      9223372036854775807
    ) AS end_snapshot,
	schema_version
	FROM "${db:meta}"."main".ducklake_schema_versions
	WHERE table_id=2
	ORDER BY begin_snapshot
)
SELECT data.data_file_id, data.record_count, data.row_id_start, data.begin_snapshot, data.end_snapshot, data.mapping_id, sr.schema_version , data.partial_max, data.partition_id, partition_info.keys, data.path AS data_path, data.path_is_relative AS data_path_is_relative, data.file_size_bytes AS data_file_size_bytes, data.footer_size AS data_footer_size, del.data_file_id AS del_data_file_id,del.delete_file_id AS del_delete_file_id, del.delete_count, del.begin_snapshot AS del_begin_snapshot, del.end_snapshot AS del_end_snapshot, del.partial_max AS del_partial_max, del.path AS del_path, del.path_is_relative AS del_path_is_relative, del.file_size_bytes AS del_file_size_bytes, del.footer_size AS del_footer_size, del.format AS del_format
FROM "${db:meta}"."main".ducklake_data_file data
LEFT JOIN snapshot_ranges sr
  ON data.begin_snapshot >= sr.begin_snapshot AND data.begin_snapshot < sr.end_snapshot
LEFT JOIN (
	SELECT *
    FROM "${db:meta}"."main".ducklake_delete_file
    WHERE table_id=2
) del USING (data_file_id)
LEFT JOIN (
   SELECT data_file_id, ARRAY_AGG(partition_value ORDER BY partition_key_index) keys
   FROM "${db:meta}"."main".ducklake_file_partition_value
   GROUP BY data_file_id
) partition_info USING (data_file_id)
WHERE data.table_id=2  AND data.file_size_bytes < 536870912 AND data.end_snapshot IS NULL
ORDER BY data.begin_snapshot, data.row_id_start, data.data_file_id, del.begin_snapshot
-- @end
;
-- @delivery pipeline results=binary
-- @expect catalog
-- @compare rows=count because the type of a bare NULL is not determined
SELECT NULL AS ge_probe FROM "${db:meta}"."main".ducklake_inlined_delete_2 LIMIT 1;
-- @expect ok
-- @compare rows=bag because no total ORDER BY
-- @batch

SELECT table_id, column_id, record_count, next_row_id, file_size_bytes, contains_null, contains_nan, min_value, max_value, extra_stats
FROM "${db:meta}"."main".ducklake_table_stats
LEFT JOIN "${db:meta}"."main".ducklake_table_column_stats USING (table_id)
WHERE table_id = 2  AND record_count IS NOT NULL AND file_size_bytes IS NOT NULL
ORDER BY table_id;
-- @end
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (9, TIMESTAMPTZ '2026-01-01 00:13:30.000009+00', 3, 3, 14);
DELETE FROM "${db:meta}"."main".ducklake_data_file
WHERE data_file_id IN (7,8,9,10,11);
DELETE FROM "${db:meta}"."main".ducklake_file_column_stats
WHERE data_file_id IN (7,8,9,10,11);
DELETE FROM "${db:meta}"."main".ducklake_delete_file
WHERE data_file_id IN (7,8,9,10,11);
DELETE FROM "${db:meta}"."main".ducklake_file_partition_value
WHERE data_file_id IN (7,8,9,10,11);
DELETE FROM "${db:meta}"."main".ducklake_file_variant_stats
WHERE data_file_id IN (7,8,9,10,11);INSERT INTO "${db:meta}"."main".ducklake_files_scheduled_for_deletion VALUES (7, 'main/01a202d7-0000-7000-8000-0000000d0000/ducklake-01a202d7-0000-7000-8000-000000190001.parquet', true, TIMESTAMPTZ '2026-01-01 00:13:30.000009+00'), (8, 'main/01a202d7-0000-7000-8000-0000000d0000/ducklake-01a202d7-0000-7000-8000-000000190002.parquet', true, TIMESTAMPTZ '2026-01-01 00:13:30.000009+00'), (9, 'main/01a202d7-0000-7000-8000-0000000d0000/ducklake-01a202d7-0000-7000-8000-000000190003.parquet', true, TIMESTAMPTZ '2026-01-01 00:13:30.000009+00'), (10, 'main/01a202d7-0000-7000-8000-0000000d0000/ducklake-01a202d7-0000-7000-8000-000000210001.parquet', true, TIMESTAMPTZ '2026-01-01 00:13:30.000009+00'), (11, 'main/01a202d7-0000-7000-8000-0000000d0000/ducklake-01a202d7-0000-7000-8000-000000210002.parquet', true, TIMESTAMPTZ '2026-01-01 00:13:30.000009+00');INSERT INTO "${db:meta}"."main".ducklake_data_file VALUES (12, 2, 6, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000250001.parquet', true, 'parquet', 9, 399, 225, NULL, NULL, NULL, NULL, 6), (13, 2, 8, NULL, NULL, 'ducklake-01a202d7-0000-7000-8000-000000250002.parquet', true, 'parquet', 6, 366, 225, 15, NULL, NULL, NULL, 8);INSERT INTO "${db:meta}"."main".ducklake_file_column_stats VALUES (12, 2, 1, 96, 9, 0, '8', '3706', NULL, NULL), (12, 2, 2, 96, 9, 0, '8', '3706', NULL, NULL), (13, 2, 1, 60, 6, 0, '3702', '3706', NULL, NULL), (13, 2, 2, 60, 6, 0, '3702', '3706', NULL, NULL), (13, 2, 3, 60, 6, 0, '3702', '3706', NULL, NULL);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (9, 'merge_adjacent:2', NULL, NULL, NULL);
-- @end
-- @expect ok
COMMIT;
-- @delivery pipeline
-- @expect ok
BEGIN TRANSACTION;
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @delivery pipeline
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (10, TIMESTAMPTZ '2026-01-01 00:15:00.000010+00', 4, 4, 14);
UPDATE "${db:meta}"."main".ducklake_sort_info
SET end_snapshot = 10
WHERE table_id IN (2) AND end_snapshot IS NULL
;INSERT INTO "${db:meta}"."main".ducklake_sort_info VALUES (3, 2, 10, NULL);INSERT INTO "${db:meta}"."main".ducklake_sort_expression VALUES (3, 2, 0, 'id', 'duckdb', 'ASC', 'NULLS_LAST');INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (10, 'altered_table:2', NULL, NULL, NULL);
-- @end
-- @expect ok
COMMIT;
-- @session a
-- @delivery prepared
-- @expect ok
BEGIN TRANSACTION;
-- @delivery extended results=binary
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (11, TIMESTAMPTZ '2026-01-01 00:16:30.000011+00', 4, 4, 15);UPDATE "${db:meta}"."main".ducklake_table_stats SET record_count=24, file_size_bytes=553, next_row_id=24 WHERE table_id=1;
WITH new_values(tid, cid, new_contains_null, new_contains_nan, new_min, new_max, new_extra_stats) AS (
VALUES (1, 1, false, NULL, '22', '8326', NULL),(1, 2, false, NULL, 'it''s 000022', 'it''s 008326', NULL),(1, 3, false, true, NULL, NULL, NULL)
)
UPDATE "${db:meta}"."main".ducklake_table_column_stats
SET contains_null=CAST(new_contains_null AS BOOLEAN), contains_nan=CAST(new_contains_nan AS BOOLEAN), min_value=new_min, max_value=new_max, extra_stats=new_extra_stats
FROM new_values
WHERE table_id=tid AND column_id=cid;INSERT INTO "${db:meta}"."main".ducklake_inlined_data_1_1 VALUES (23, 11, NULL, 8325, 'it''s 008325', 8325.5);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (11, 'inlined_insert:1', 'ge', 'operation 45', '{}');
-- @end
-- @expect ok
ROLLBACK;
-- @expect ok
-- @compare rows=ordered because one row
SELECT (SELECT COUNT(*) FROM "${db:meta}"."main".ducklake_snapshot) AS ge_snapshots, (SELECT COUNT(*) FROM "${db:meta}"."main".ducklake_snapshot_changes) AS ge_changes;
-- @delivery extended
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @compare rows=bag because no total ORDER BY
SELECT table_id, begin_snapshot, end_snapshot, table_name FROM "${db:meta}"."main".ducklake_table;
-- @session b
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @expect ok
-- @compare rows=bag because no total ORDER BY
SELECT table_id, begin_snapshot, end_snapshot, table_name FROM "${db:meta}"."main".ducklake_table;
-- @delivery prepared
-- @expect ok
-- @compare rows=bag because no total ORDER BY
SELECT snapshot_id, snapshot_time FROM "${db:meta}"."main".ducklake_snapshot;
-- @expect ok
BEGIN TRANSACTION;
-- @delivery prepared
-- @expect ok
-- @compare rows=ordered because one row
-- @batch
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${db:meta}"."main".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${db:meta}"."main".ducklake_snapshot);
-- @end
-- @delivery pipeline
-- @may-reject
-- @expect ok
-- @batch
INSERT INTO "${db:meta}"."main".ducklake_snapshot VALUES (11, NOW(), 5, 5, 14);INSERT INTO "${db:meta}"."main".ducklake_schema VALUES (4, '01a202d7-0000-7000-8000-000000350000', 11, NULL, 't', 't/', true);INSERT INTO "${db:meta}"."main".ducklake_snapshot_changes VALUES (11, 'created_schema:"t"', NULL, NULL, NULL);
-- @end
-- @delivery extended
-- @expect ok
COMMIT;
