import { reach } from '../plan-state.js'
import { send } from '../script.js'
import type { WorldSettings } from './world.js'

/** Two of them have the same name, so a server that knows only the innermost one merges them. */
const PATHS = ['n1', 'n2', 'n2.n1']

/** Returns the schemas for the case's tables, or undefined if it has no nested ones. */
export function createNestedSchemas(
  settings: WorldSettings,
  session: string,
): string[] | undefined {
  const { script, style, isScratch } = settings
  // A plan that names its schemas cannot move into a scratch database.
  if (isScratch || !style.traits.has('nested-schema')) return undefined
  reach(settings, 'nested-schema')
  const schemas = PATHS.map((path) => `\${schema}.${path}`)
  for (const schema of schemas) send(script, session, `CREATE SCHEMA ${schema}`)
  // A foreign key cannot leave its schema.
  return style.traits.has('foreign-key') ? schemas.slice(0, 1) : schemas
}
