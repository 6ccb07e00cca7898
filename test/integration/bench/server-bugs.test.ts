import { test } from 'vitest'
import { SERVER_BUGS } from '../../../bench/server-bugs/bugs.js'
import { verifyBug } from '../../../bench/server-bugs/verify.js'

test.each(SERVER_BUGS)('$name changes the answer to its example, and not to a near miss', (bug) =>
  verifyBug(bug),
)
