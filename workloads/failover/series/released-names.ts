/** Maps the script names in the case files of 0.2 to the combinations that send the same kinds of statement. */
const RELEASED_NAMES: ReadonlyMap<string, string> = new Map([
  ['sequence', 'sequence-position'],
  ['add-column', 'add-column/no-key drop-column/no-key'],
  [
    'alter-table',
    'rename-table/no-key drop-column/no-key rename-column/no-key widen-column/no-key set-default/no-key',
  ],
  ['bulk-writes', 'create-as/no-key drop-and-create/no-key truncate/no-key deleted-rows'],
  ['upsert', 'upsert/primary-key create-index/no-key drop-index/no-key'],
  ['merge', 'merge/primary-key/committed-transaction'],
  ['view', 'empty-schema drop-and-create/view comment/view'],
  ['enum', 'create/enum'],
  ['macro', 'create/macro'],
])

export function translateReleasedNames(names: string): string {
  return names.replaceAll(/\S+/g, (name) => RELEASED_NAMES.get(name) ?? name)
}
