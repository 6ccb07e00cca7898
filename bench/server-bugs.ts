import { Argument } from 'commander'
import { readNullVectors } from '../src/targets/duckdb/node-api-fixes.js'
import { benchmark } from './parts/arguments.js'
import { exitOnSignals } from './parts/command.js'
import { SERVER_BUGS } from './server-bugs/bugs.js'
import { measureSuite } from './server-bugs/suite.js'
import { verifyBug } from './server-bugs/verify.js'

const names = SERVER_BUGS.map(({ name }) => name)
const command = benchmark(
  'server-bugs',
  'How many imitated past bugs of CrateDB and Doltgres a default check catches.',
)
  .addArgument(new Argument('[names...]', 'default: all').choices(names))
  .option('--verify-only', 'check the examples of the bugs, and measure nothing')
  .option(
    '--out <folder>',
    'where the suite and the reports are kept; a suite that is there is reused',
    'reports/server-bugs',
  )
  .parse()
const { verifyOnly, out } = command.opts<{ verifyOnly?: true; out: string }>()
const bugs = SERVER_BUGS.filter(
  ({ name }) => command.args.length === 0 || command.args.includes(name),
)

exitOnSignals()
readNullVectors()
for (const bug of bugs) await verifyBug(bug)
if (verifyOnly) console.log(`Verified the examples of ${bugs.length} bugs.`)
else await measureSuite(bugs, out)
