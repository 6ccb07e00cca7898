import { parseXml, XmlElement } from '@rgrove/parse-xml'
import { pollUntil } from '../../postgres-protocol/poll.js'
import { sendHttpRequest } from './http-request.js'
import { encodeUrlPart, type S3Keys, type S3Request, signRequest } from './signature.js'

export interface S3Settings extends S3Keys {
  readonly endpoint: URL
  readonly bucket: string
  /** Empty, or ends with a slash. */
  readonly prefix: string
  readonly urlStyle: 'path' | 'vhost'
  /** The certificates to trust instead of the system's: an absolute path, and its contents. */
  readonly ca?: { readonly file: string; readonly pem: string }
}

/** S3 asks its clients to repeat a request after these, such as 503 SlowDown. */
const RETRIED_STATUSES = [429, 500, 502, 503, 504]
const RETRY_WAITS_MS = [100, 200, 400, 800, 1600]

/** The requests that goldeneye itself sends. Keys are relative to the configured prefix. Every method throws on failure. */
export class S3Client {
  constructor(
    readonly settings: S3Settings,
    private readonly nowMs: () => number,
  ) {}

  /** Lists the objects whose keys start with `start`. */
  async list(start: string): Promise<readonly string[]> {
    const prefix = this.settings.prefix + start
    const keys: string[] = []
    let token: string | undefined
    do {
      const query = { 'continuation-token': token, 'list-type': '2', prefix }
      const page = parseListing(await this.send({ method: 'GET', url: this.buildUrl('', query) }))
      keys.push(...page.keys)
      if (token && page.token === token) throw new Error('the listing repeats a page')
      token = page.token
    } while (token)
    // Callers delete these keys, so do not rely on the server's filter.
    return keys
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(this.settings.prefix.length))
  }

  async request(method: S3Request['method'], key: string, body?: string): Promise<string> {
    // A URL resolves these parts, and would then name a different object.
    if (/(?:^|\/)\.\.?(?:\/|$)/.test(key)) throw new Error(`the key ${key} is a relative path`)
    return this.send({ method, url: this.buildUrl(this.settings.prefix + key), body })
  }

  private buildUrl(key: string, query: Readonly<Record<string, string | undefined>> = {}): URL {
    const { endpoint, bucket, urlStyle } = this.settings
    const root = urlStyle === 'path' ? `${endpoint.host}/${bucket}` : `${bucket}.${endpoint.host}`
    const url = new URL(
      `${endpoint.protocol}//${root}/${key.split('/').map(encodeUrlPart).join('/')}`,
    )
    url.search = Object.entries(query)
      .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${encodeUrlPart(value)}`))
      .join('&')
    return url
  }

  private async send(request: S3Request): Promise<string> {
    const { method } = request
    const { settings, nowMs } = this
    const { status, body: text } = await pollUntil(
      () =>
        sendHttpRequest(request, {
          headers: signRequest(request, settings, nowMs()),
          ca: settings.ca?.pem,
        }),
      (response) => !RETRIED_STATUSES.includes(response.status),
      RETRY_WAITS_MS,
    )
    if (status < 300 || (method === 'DELETE' && status === 404)) return text
    // The rest of an error document may quote the keys.
    const code = /<Code>(\w{1,64})<\/Code>/.exec(text)?.[1]
    throw new Error(`${method} returned HTTP ${status}${code ? ` (${code})` : ''}`)
  }
}

function parseListing(xml: string): { readonly keys: readonly string[]; readonly token?: string } {
  const root = xml.includes('<ListBucketResult') ? parseXml(xml).root : undefined
  if (!root) throw new Error('the response is not an S3 listing')
  const keys = listChildren(root, 'Contents').flatMap((one) => listChildren(one, 'Key'))
  const [token] = listChildren(root, 'NextContinuationToken')
  return { keys: keys.map(({ text }) => text), token: token?.text }
}

function listChildren({ children }: XmlElement, name: string): readonly XmlElement[] {
  return children.filter((one): one is XmlElement => one instanceof XmlElement && one.name === name)
}
