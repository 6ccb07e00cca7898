import pLimit from 'p-limit'
import { assert } from '../../../core/errors.js'
import { maskEchoedSecret } from '../../../core/secret.js'
import { quoteString } from '../../../sql/identifiers.js'
import { OWN_PREFIX } from '../../own-names.js'
import type { S3Client } from './s3-client.js'

const CONCURRENT_DELETES_MAX = 8
/** Some servers store small objects with their metadata, and accept them while their data nodes are down. */
const PROBE_BODY = 'goldeneye'.repeat(1000)

/** The user's S3 prefix. Each scope keeps its data files in a sub-prefix with the scope's name. */
export class LakeStorage {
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
    const { endpoint, urlStyle } = this.client.settings
    return {
      allow_persistent_secrets: 'false',
      s3_endpoint: endpoint.host,
      s3_url_style: urlStyle,
      s3_use_ssl: String(endpoint.protocol === 'https:'),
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
