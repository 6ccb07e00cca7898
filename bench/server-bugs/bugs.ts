import type { ServerBug } from './bug.js'
import { CRATEDB_BUGS } from './cratedb-bugs.js'
import { DOLTGRES_BUGS } from './doltgres-bugs.js'

/**
 * The first six qualifying fixes of each server, in the order of the SHA-256 of
 * `goldeneye-server-bugs:` and the commit id. They were chosen without knowledge of the generators.
 */
export const SERVER_BUGS: readonly ServerBug[] = [...CRATEDB_BUGS, ...DOLTGRES_BUGS]
