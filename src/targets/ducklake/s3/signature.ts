import { createHash, createHmac } from 'node:crypto'

export interface S3Keys {
  readonly region: string
  readonly keyId: string
  readonly secret: string
  readonly sessionToken?: string
}

export interface S3Request {
  readonly method: 'GET' | 'PUT' | 'DELETE'
  /** Encoded with `encodeUrlPart`, and with its query parameters sorted by name. */
  readonly url: URL
  readonly body?: string
}

const ALGORITHM = 'AWS4-HMAC-SHA256'

/** Returns the headers that authenticate a request with AWS Signature Version 4. */
export function signRequest(
  { method, url, body = '' }: S3Request,
  { region, keyId, secret, sessionToken }: S3Keys,
  nowMs: number,
): Readonly<Record<string, string>> {
  const time = new Date(nowMs).toISOString().replaceAll(/[-:]|\.\d+/g, '')
  const headers = {
    'x-amz-content-sha256': hash(body),
    'x-amz-date': time,
    ...(sessionToken && { 'x-amz-security-token': sessionToken }),
  }
  const signed = Object.entries({ host: url.host, ...headers })
  const names = signed.map(([name]) => name).join(';')
  const lines = signed.map(([name, value]) => `${name}:${value}\n`).join('')
  const canonical = [method, url.pathname, url.search.slice(1), lines, names, hash(body)].join('\n')
  const scope = [time.slice(0, 8), region, 's3', 'aws4_request']
  const text = [ALGORITHM, time, scope.join('/'), hash(canonical)].join('\n')
  const signature = [...scope, text].reduce(sign, Buffer.from(`AWS4${secret}`)).toString('hex')
  const authorization = `${ALGORITHM} Credential=${keyId}/${scope.join('/')}, SignedHeaders=${names}, Signature=${signature}`
  return { ...headers, authorization }
}

/** Encodes every character that RFC 3986 reserves. */
export function encodeUrlPart(text: string): string {
  return encodeURIComponent(text).replaceAll(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  )
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex')
}

function sign(key: Buffer, text: string): Buffer {
  return createHmac('sha256', key).update(text).digest()
}
