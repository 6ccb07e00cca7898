import { rewriteMutant } from './proxy/rewriting.js'

/** Mutants that lose data in database files. */
export const STORAGE = {
  'wal-lost': rewriteMutant(
    'a crash image of a database has an empty WAL, so commits since the last checkpoint are lost',
    (sql) => sql.replace(/read_blob\('[^']*\.wal'\)/, '$& WHERE false'),
  ),
}
