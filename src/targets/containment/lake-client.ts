import { findClosingBracket, splitAtCommas } from '../../sql/brackets.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import type { Token } from '../../sql/lexer.js'
import type { StatementFacts } from '../../sql/names/statement-facts.js'
import { HOME } from './case-names.js'

const OWN_FILE = /^'\$\{dir:\w+\}(?!.*\.\.)/
const METADATA = /__ducklake_metadata_(\$\{[^}]*\})/i
/** Statements that bring in code, SQL or locations that the guard has not seen. */
const UNSEEN = /^(?:LoadStatement|UpdateExtensionsStatement|ImportStatement|CreateSecretStmt)$/

/** Returns why a call of the DuckLake client's extensions reaches outside the case, if one does. */
export function findLakeHazard(tokens: readonly Token[]): string | undefined {
  for (const [at, { text }] of tokens.entries()) {
    if (tokens[at + 1]?.text !== '(') continue
    const name = normalizeIdentifier(text)
    if (name.startsWith('postgres_')) return `calls ${name}(), which bypasses the statement guard`
    if (name !== 'ducklake_add_data_files') continue
    const [, , files = []] = splitAtCommas(tokens.slice(at + 2, findClosingBracket(tokens, at + 1)))
    if (!files.every((one) => OWN_FILE.test(one.text) || /^[[\],]$/.test(one.text)))
      return 'adds files from outside the test folder to a lake, which may delete them'
  }
  return undefined
}

/**
 * Keeps a DuckLake client inside the case's schema on the server that holds its catalog. The lake's
 * metadata database is a connection to that server, and reaches every schema.
 */
export class LakeClientGuard {
  /** The aliases that have only ever named a lake with its catalog in a file of the case. */
  private readonly isLocal = new Map<string, boolean>()

  /** `sent` has the tokens with the case's names. Returns why the statement must not be sent. */
  check({ statements, names }: StatementFacts, sent: readonly Token[]): string | undefined {
    const hazard = findLakeHazard(sent)
    if (hazard !== undefined) return `it ${hazard}`
    if (statements.some(({ rule }) => UNSEEN.test(rule)))
      return "it could give the DuckLake client access to the server's other schemas"
    if (statements.some(({ rule }) => rule === 'AttachStatement')) {
      const path = sent.findIndex(({ kind }) => kind === 'string')
      const isLocal = sent[path]?.text.startsWith("'ducklake:${dir:") === true
      const alias = normalizeIdentifier(sent[path + 2]?.text)
      this.isLocal.set(alias, isLocal && this.isLocal.get(alias) !== false)
      if (sent.slice(path + 3).some(({ text }) => /^"?meta(?:data)?_/i.test(text)) && !isLocal)
        return "it moves or renames the lake's catalog on the server"
    }
    // A written row of the catalog could name any file, or hold the SQL of a view.
    const isWrite = names.some(({ use }) => use !== 'reads')
    const leaves = sent.some(({ text }, at) => {
      const alias = METADATA.exec(text)?.[1]
      if (alias === undefined || this.isLocal.get(alias)) return false
      return (
        isWrite || sent[at + 1]?.text !== '.' || normalizeIdentifier(sent[at + 2]?.text) !== HOME
      )
    })
    return leaves
      ? "it does more with the lake's metadata database than read the case's catalog"
      : undefined
  }
}
