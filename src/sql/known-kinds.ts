import { statementKind } from './statement-kind.js'

const VERBS = new Set(
  `SELECT INSERT UPDATE DELETE MERGE TRUNCATE BEGIN COMMIT ROLLBACK SAVEPOINT RELEASE SET RESET
  PRAGMA ATTACH DETACH USE COPY EXPLAIN DESCRIBE SHOW SUMMARIZE CALL PREPARE EXECUTE DEALLOCATE
  VACUUM ANALYZE CHECKPOINT FORCE EXPORT IMPORT LOAD INSTALL COMMENT DISCARD LOCK`.split(/\s+/),
)
const OBJECTS = new Set(
  `TABLE VIEW SCHEMA SEQUENCE INDEX TYPE MACRO FUNCTION SECRET DATABASE MATERIALIZED RECURSIVE
  TRIGGER`.split(/\s+/),
)

/** Returns the statement kind, making sure that it contains none of the case's identifiers. */
export function normalizeStatementKind(text: string): string {
  const kind = statementKind(text)
  const [verb = '', object = ''] = kind.split(' ')
  if (VERBS.has(kind)) return kind
  if (!/^(?:CREATE|DROP|ALTER)$/.test(verb)) return 'other'
  return OBJECTS.has(object) ? kind : `${verb} other`
}
