/**
 * Groups of tags that different servers use for the same successful command. COMMIT and ROLLBACK
 * stay separate, because COMMIT promises that rows were stored.
 */
const ALIKE: readonly (readonly string[])[] = [
  ['SELECT', 'CREATE', 'CREATE TABLE', 'CREATE TABLE AS'],
  ['SELECT', 'COPY'],
  ['COMMIT', 'END'],
  ['ROLLBACK', 'ABORT'],
  ['BEGIN', 'START TRANSACTION', 'START', 'BEGIN TRANSACTION'],
  ['SELECT', 'FROM', 'VALUES', 'TABLE', 'WITH', 'SHOW', 'DESCRIBE', 'SUMMARIZE', 'CALL', 'PRAGMA'],
  ['SELECT', 'EXPLAIN', 'FETCH'],
  ['SET', 'SET VARIABLE', 'RESET', 'USE', 'VARIABLE_SET'],
]

/** Whether two command tags stand for the same command. A missing tag matches every tag. */
export function isSameCommandTag(
  reference: string | undefined,
  subject: string | undefined,
): boolean {
  if (!reference || !subject) return true
  const [left, right] = [reference.toUpperCase(), subject.toUpperCase()]
  // Some servers add the kind of object and others do not: `CREATE VIEW` and `CREATE`.
  if (left === right || left.startsWith(`${right} `) || right.startsWith(`${left} `)) return true
  return ALIKE.some((names) => names.includes(left) && names.includes(right))
}

const WITHOUT_FIXED_TAG =
  /^(?:ATTACH|DETACH|USE|SET|RESET|CHECKPOINT|VACUUM|ANALYZE|COMMENT|PREPARE|DEALLOCATE|(?:CREATE|DROP) (?:MACRO|FUNCTION))$/
const ACTED_ON = /^(?:SELECT|INSERT|UPDATE|DELETE|MERGE|BEGIN|COMMIT|ROLLBACK)\b/i

/** Servers choose their own tags for statements such as ATTACH, but drivers act on the tags of queries, writes and transactions. */
export function isTagOfOtherCommand(kind: string, tag: string): boolean {
  return WITHOUT_FIXED_TAG.test(kind) && ACTED_ON.test(tag)
}
