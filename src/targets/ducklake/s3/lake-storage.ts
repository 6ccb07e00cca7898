import pLimit from 'p-limit'
import { firstLine } from '../../../core/clip.js'
import { assert, TargetLost } from '../../../core/errors.js'
import { STORAGE_ERROR } from '../../../core/lake-audit.js'
import { isInternalError, type Outcome } from '../../../core/outcome.js'
import { maskEchoedSecret } from '../../../core/secret.js'
import { quoteString } from '../../../sql/identifiers.js'
import { OWN_PREFIX } from '../../own-names.js'
import type { S3Client } from './s3-client.js'

const CONCURRENT_DELETES_MAX = 8
/** Some servers store small objects with their metadata, and accept them while their data nodes are down. */
const PROBE_BODY = 'goldeneye'.repeat(1000)

/** The catalog says which files exist and how long they are, so it may be to blame for these. */
const WRONG_FILE = /\b(?:HTTP|code|error:) (?:404|416)\b|: (?:404|416) \(|NoSuchKey/i
/** The data folders of imported scripts, which are the same on every side. */
const SCRIPT_DATA = /\$\{dir:test\}(?=\/data_\d+\/)/g

/** The user's S3 prefix. Each scope keeps its data files in a sub-prefix with the scope's name. */
export class LakeStorage {
  /** Set during an injected outage. */
  mayFail = false
  /** The sub-prefixes that could not be removed so far. */
  private readonly unremoved = new Set<string>()
  /** A write that timed out may still complete after its sub-prefix was removed. */
  private readonly suspects = new Set<string>()

  constructor(private readonly client: S3Client) {}

  get keys(): readonly string[] {
    const { keyId, secret, sessionToken } = this.client.settings
    return [secret, keyId, ...(sessionToken ? [sessionToken] : [])]
  }

  /** DuckDB settings that keep the client from using stored credentials or a default endpoint. */
  get clientSettings(): Readonly<Record<string, string>> {
    const { endpoint, urlStyle, ca } = this.client.settings
    return {
      allow_persistent_secrets: 'false',
      s3_endpoint: endpoint.host,
      s3_url_style: urlStyle,
      s3_use_ssl: String(endpoint.protocol === 'https:'),
      ...(ca && { ca_cert_file: ca.file, enable_server_cert_verification: 'true' }),
    }
  }

  /** Example: `s3://lake/tests/goldeneye_htkxx_3fa9b2_c1`. */
  formatUrl(name: string): string {
    const { bucket, prefix } = this.client.settings
    return `s3://${bucket}/${prefix}${name}`
  }

  /** The options of a DuckDB secret that applies only to one sub-prefix. */
  printSecretOptions(name: string): string {
    const { endpoint, region, urlStyle, keyId, secret, sessionToken } = this.client.settings
    const options = Object.entries({
      KEY_ID: keyId,
      SECRET: secret,
      ...(sessionToken && { SESSION_TOKEN: sessionToken }),
      REGION: region,
      ENDPOINT: endpoint.host,
      URL_STYLE: urlStyle,
      SCOPE: `${this.formatUrl(name)}/`,
    }).map(([option, value]) => `${option} ${quoteString(value)}`)
    return `TYPE s3, PROVIDER config, USE_SSL ${endpoint.protocol === 'https:'}, ${options.join(', ')}`
  }

  /** Moves the data folders of a script to the scope's sub-prefix. */
  redirectPaths(sql: string): string {
    return sql.replaceAll(SCRIPT_DATA, this.formatUrl('${schema}'))
  }

  /** Shows the scope's URLs as the folders of a side without this storage. */
  restorePaths(text: string): string {
    const url = this.formatUrl('${schema}')
    return text.replaceAll(`${url}/data_`, '${dir:test}/data_').replaceAll(url, '${dir:lake}')
  }

  /** Throws TargetLost if the storage failed outside a fault, because that says nothing about the catalog server. */
  throwIfFailed(outcome: Outcome | undefined, scope = '${schema}'): void {
    if (this.mayFail || outcome?.kind !== 'error' || isInternalError(outcome)) return
    const { message } = outcome
    // A path outside the scope, for which the client has no keys, can only come from the catalog.
    const isOwnPath = message.includes(`${scope}/`) || message.includes(`${scope}%2F`)
    if (isOwnPath && STORAGE_ERROR.test(message) && !WRONG_FILE.test(message))
      throw new TargetLost('the lake storage', firstLine(this.maskKeys(message)))
  }

  maskKeys(message: string): string {
    return this.keys.reduce((text, key) => maskEchoedSecret(text, key, []), message)
  }

  /** Lists, writes, reads and deletes in a sub-prefix. Returns the reason if any of that fails. */
  async probe(name: string): Promise<string | undefined> {
    const key = `${name}/probe`
    try {
      // List first: some servers create a missing bucket at the first write.
      await this.client.list(key)
      this.removeAgainAtEnd(name)
      await this.client.request('PUT', key, PROBE_BODY)
      await this.client.request('GET', key)
      return await this.remove(name)
    } catch (error) {
      return (error as Error).message
    }
  }

  /** Lists the sub-prefixes that hold objects and whose names start like goldeneye's. Throws on failure. */
  async listOwnNames(): Promise<readonly string[]> {
    const keys = await this.client.list(OWN_PREFIX)
    return [...new Set(keys.flatMap((key) => /^([^/]+)\/.*[^/]$/s.exec(key)?.[1] ?? []))]
  }

  /** Deletes every object of a sub-prefix. Returns the reason if that fails. */
  async remove(name: string): Promise<string | undefined> {
    assert(name.startsWith(OWN_PREFIX), `the prefix ${name} is not ours to remove`)
    this.unremoved.add(name)
    const limit = pLimit(CONCURRENT_DELETES_MAX)
    try {
      const keys = await this.client.list(`${name}/`)
      await limit.map(keys, (key) => this.client.request('DELETE', key))
      this.unremoved.delete(name)
      return undefined
    } catch (error) {
      limit.clearQueue()
      return (error as Error).message
    }
  }

  removeAgainAtEnd(name: string): void {
    this.suspects.add(name)
  }

  /** Repeats the removals that failed or may have come too early, and returns the URLs of the sub-prefixes that remain. */
  async finish(): Promise<readonly string[]> {
    const names = new Set([...this.unremoved, ...this.suspects])
    await Promise.all([...names].map((name) => this.remove(name)))
    return [...this.unremoved].map((name) => `${this.formatUrl(name)}/`)
  }
}
