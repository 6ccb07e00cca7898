import {
  type ClientCall,
  defineProgram,
  type Reply,
  readArguments,
} from '../../../src/building-blocks.js'
import {
  type Client,
  sendCheckedQuery,
  waitMilliseconds,
  withConnection,
} from './client-routines.js'
import { newStorm, type Storm } from './storm.js'
import { buildDatabaseListQuery } from './texts.js'

const DEFAULTS = {
  schemas: false,
  files: false,
  /** The maximum number of polls while waiting for all nodes to list the same databases. */
  tries: 50,
  waitMs: 100,
}

export const stormLooker = defineProgram({
  name: 'storm-looker',
  summary: 'Lists the databases on its node until all nodes list the same ones.',
  connects: true,
  // Other oracles judge its waits and missing objects.
  expects: ['timeout', 'catalog', 'binder'],
  read: (args) => readArguments('storm-looker', args, DEFAULTS),
  start: pollDatabaseList,
})

function* pollDatabaseList(args: typeof DEFAULTS, { share, session }: ClientCall): Client {
  const storm = share(newStorm)
  if (storm.isAway) return
  yield* withConnection(function* () {
    storm.connected += 1
    for (let left = args.tries; left > 0 && !storm.isOver; left -= 1) {
      storm.lists.set(
        session,
        listIn(yield* sendCheckedQuery('places', buildDatabaseListQuery(args))),
      )
      yield* waitMilliseconds(args.waitMs)
      if (isAgreed(storm)) return
    }
  })
  storm.ended += 1
}

function isAgreed({ lists }: Storm): boolean {
  return new Set(lists.values()).size === 1
}

function listIn({ outcomes }: Reply): string {
  const last = outcomes.at(-1)
  return last?.kind === 'rows' ? JSON.stringify(last.rows) : ''
}
