import { startServer } from '../unit/targets/lab-server.js'
import { createProject, queryNode, toUrl } from './project.js'

export const EVENTS = ['afterCreate', 'beforeDrop'].flatMap((when) =>
  ['Database', 'Schema', 'Table'].map((what) => when + what),
)

/** Starts one server whose hooks log their calls. The table hooks fail unless the table exists. */
export async function useLoggingHooks() {
  const host = `127.0.0.1:${(await startServer()).port}`
  await queryNode(host, 'CREATE TABLE calls (call VARCHAR)')
  const hooks = Object.fromEntries(
    EVENTS.map((event) => [
      event,
      [
        ...(event.endsWith('Table') ? ['SELECT count(*) FROM {name}'] : []),
        `INSERT INTO memory.main.calls VALUES ('${event} {name}')`,
      ],
    ]),
  )
  const listCalls = async () =>
    (await queryNode(host, 'FROM calls'))
      ?.map((call) => call.replaceAll(/goldeneye_\w{5}_\w{6}_c\d+/g, 'case'))
      .filter((call) => !call.endsWith('Schema "case"'))
  return { host, listCalls, project: createProject(toUrl([host]), { hooks }) }
}
