import { afterAll, describe } from 'vitest'
import { openBoth } from '../../bench/sides.js'
import { useFreshProcesses } from '../harness/reuse-processes.js'
import { OWN, openLab, testMutants, UNDER_LOAD } from './own-subjects.js'
import { onPostgres, type Server, subjectByUrl } from './server-by-url.js'

const ON_LAB = OWN.filter((one) => one.stored.subject !== 'postgres' && !UNDER_LOAD.includes(one))

describe('on a lab', () => {
  testMutants(
    ON_LAB.filter(({ stored }) => stored.oracle !== 'leaks'),
    openLab,
  )
})

describe('on a lab whose processes are measured', () => {
  useFreshProcesses()
  testMutants(
    ON_LAB.filter(({ stored }) => stored.oracle === 'leaks'),
    openLab,
  )
})

onPostgres('on PostgreSQL', (start) => {
  let server: Server | undefined
  afterAll(() => server?.stop())
  testMutants(
    OWN.filter(({ stored }) => stored.subject === 'postgres'),
    async (_, mutant) => {
      server ??= await start()
      return openBoth(subjectByUrl(server, { profile: 'postgres', mutant }))
    },
  )
})
