import { type ClusterMutant, defineClusterMutant } from './cluster-fault.js'

/** Generated statements may start with comments. */
const START = String.raw`^(?:\s|--.*\n|/\*[^*]*\*/)*`
const CREATE = String.raw`create\s+(?:or\s+replace\s+)?`

function skipAll(pattern: string) {
  const statements = new RegExp(`${START}${pattern}\\b`, 'i')
  return { statements, last: Number.POSITIVE_INFINITY, times: 0 } as const
}

function defineLoss(what: string, pattern: string): ClusterMutant {
  return defineClusterMutant(`a node whose files were deleted is rebuilt without ${what}`, {
    kind: 'starts',
    where: 'wiped',
    ...skipAll(pattern),
  })
}

/** Recovery mutants that keep the rows of plain tables, and lose something else. Only fault steps detect them. */
export const LOST_OBJECTS = {
  'rebuild-loses-views': defineLoss('views', `${CREATE}view`),
  'rebuild-loses-indexes': defineLoss('indexes', String.raw`${CREATE}(?:unique\s+)?index`),
  'rebuild-loses-macros': defineLoss('macros', `${CREATE}(?:macro|function)`),
  'rebuild-loses-types': defineLoss('user-defined types', `${CREATE}type`),
  'rebuild-loses-sequences': defineLoss('sequences', `${CREATE}sequence`),
  'rebuild-loses-comments': defineLoss('comments', String.raw`comment\s+on`),
  'rebuild-loses-alters': defineLoss('the effects of ALTER TABLE', String.raw`alter\s+table`),
  'rebuild-loses-databases': defineLoss('attached databases', 'attach'),
  'upgrade-loses-macros': defineClusterMutant('an upgraded node starts without its macros', {
    kind: 'starts',
    where: 'upgraded',
    ...skipAll(`${CREATE}(?:macro|function)`),
  }),
  'backup-loses-views': defineClusterMutant('a backup lacks all views', {
    kind: 'backs-up',
    ...skipAll(`${CREATE}view`),
  }),
  'commit-half-applied': defineClusterMutant(
    "when a node is killed, the first INSERT of its clients' last transaction is applied on its own",
    { kind: 'ends', writes: 'split' },
  ),
}
