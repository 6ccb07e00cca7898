-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop} (STORAGE_VERSION 'v1.4.0', BLOCK_SIZE 16384);
SET force_compression = 'zstd';
CREATE TABLE ${db:shop}.main.hashes AS SELECT string_split(md5(i::VARCHAR), '') AS digits FROM range(120000) r(i);
CHECKPOINT ${db:shop};
SELECT sum(len(digits)) FROM ${db:shop}.main.hashes;
