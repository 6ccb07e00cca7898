import { findExtensionSetting } from '../../../sql/setting.js'
import type { Translation } from './source.js'

const CREDENTIAL = /secret|passw|token|jwt|key$/

/** Keeps a statement that changes an extension's setting, which may select the engine. Undefined for any other. */
export function translateExtensionSetting(sql: string): Translation | undefined {
  const name = findExtensionSetting(sql)
  if (name === undefined) return undefined
  return [CREDENTIAL.test(name) ? 'sets a credential, which must not be saved in a case' : { sql }]
}
