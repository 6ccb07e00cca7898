const WRITES = ['INSERT', 'UPDATE', 'DELETE']
const TRANSACTIONS = ['BEGIN', 'COMMIT', 'ROLLBACK']
const TABLES = ['CREATE TABLE', 'ALTER TABLE', 'DROP TABLE']
const STORAGE = ['ATTACH', 'DETACH', 'USE', 'CHECKPOINT', 'COPY']
const createAndDrop = (...objects: string[]) =>
  objects.flatMap((object) => [`CREATE ${object}`, `DROP ${object}`])
const OBJECTS = createAndDrop('INDEX', 'SCHEMA', 'SEQUENCE', 'TYPE', 'MACRO', 'FUNCTION', 'VIEW')

/**
 * The kinds of statement that the steps of each workload must have. Unlike workloads/features.ts,
 * this list is not derived from the generators, so a generator that loses a statement fails a test.
 */
export const STATEMENT_KINDS: Readonly<Record<string, readonly string[]>> = {
  'typed-mutations': [
    ...[...WRITES, ...TRANSACTIONS, ...TABLES, ...STORAGE, ...OBJECTS],
    ...['SELECT', 'MERGE', 'TRUNCATE', 'COMMENT', 'ALTER VIEW', 'SET', 'RESET'],
    ...['PREPARE', 'EXECUTE', 'DEALLOCATE', 'EXPLAIN', 'SHOW', 'DESCRIBE'],
  ],
  'rare-statements': [
    ...[
      ...WRITES,
      ...TRANSACTIONS,
      ...createAndDrop('SCHEMA', 'SEQUENCE', 'TYPE', 'MACRO', 'VIEW'),
    ],
    ...[
      'CREATE TABLE',
      'SELECT',
      'MERGE',
      'COPY',
      'PREPARE',
      'EXECUTE',
      'DEALLOCATE',
      'EXPLAIN',
      'SET',
      'RESET',
    ],
  ],
  'large-writes': [...WRITES, 'CREATE TABLE', 'COPY'],
  replication: [
    ...[...WRITES, ...TRANSACTIONS, 'SELECT', 'MERGE', 'TRUNCATE', 'COPY', 'ALTER TABLE'],
    ...['CREATE TABLE', 'PREPARE', 'EXECUTE', 'EXPLAIN', 'SET', 'RESET'],
  ],
  queries: [
    ...[...WRITES, ...TRANSACTIONS, ...STORAGE, 'CREATE TABLE', 'ALTER TABLE'],
    ...['SELECT', 'DESCRIBE', 'SUMMARIZE', 'EXPLAIN', 'SET', 'RESET'],
    ...['CREATE INDEX', 'CREATE MACRO', 'CREATE VIEW', 'CREATE SCHEMA'],
  ],
  'ducklake-metadata': [
    ...[...WRITES, ...TRANSACTIONS, ...TABLES],
    ...['SELECT', 'ATTACH', 'DETACH', 'CREATE SCHEMA'],
  ],
  'ducklake-client': [
    ...[...WRITES, ...TRANSACTIONS, ...TABLES],
    ...createAndDrop('SCHEMA', 'MACRO', 'FUNCTION', 'VIEW'),
    ...['SELECT', 'MERGE', 'TRUNCATE', 'COMMENT', 'ALTER VIEW'],
    ...['ATTACH', 'DETACH', 'CHECKPOINT', 'CALL', 'SET'],
  ],
  'attach-storm': [...TRANSACTIONS, ...STORAGE, 'CREATE TABLE', 'SELECT', 'INSERT', 'RESET'],
  deliveries: [
    ...[...WRITES, ...TABLES, 'CREATE INDEX'],
    ...['SELECT', 'MERGE', 'BEGIN', 'ROLLBACK'],
  ],
  'protocol-states': [...WRITES, ...TRANSACTIONS, ...TABLES, 'SELECT', 'CREATE SEQUENCE'],
  'node-postgres': [...WRITES, ...TRANSACTIONS, 'CREATE TABLE', 'SELECT'],
  drivers: [...TRANSACTIONS, 'CREATE TABLE', 'SELECT', 'INSERT', 'COPY', 'SET'],
  introspection: [...TABLES, ...createAndDrop('INDEX', 'VIEW')],
  tenants: [
    ...['CREATE TABLE', 'DROP TABLE', 'CREATE SCHEMA', 'SELECT', 'INSERT', 'ATTACH'],
    ...['PREPARE', 'EXECUTE', 'DEALLOCATE', 'SET', 'RESET'],
  ],
  types: ['SELECT'],
  'large-results': ['SELECT'],
}
