CREATE TABLE "${schema}".ducklake_inlined_data_1_1 (d DOUBLE);
INSERT INTO "${schema}".ducklake_inlined_data_1_1 VALUES (CAST('nan' AS DOUBLE));
