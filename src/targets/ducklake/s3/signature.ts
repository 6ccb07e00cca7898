import type { OutgoingHttpHeaders } from 'node:http'
import aws4 from 'aws4'

export interface S3Keys {
  readonly region: string
  readonly keyId: string
  readonly secret: string
  readonly sessionToken?: string
}

export interface S3Request {
  readonly method: 'GET' | 'PUT' | 'DELETE'
  /** Encoded with `encodeUrlPart`. */
  readonly url: URL
  readonly body?: string
}

/** Returns the headers that authenticate a request with AWS Signature Version 4. */
export function signRequest(
  { method, url, body }: S3Request,
  { region, keyId, secret, sessionToken }: S3Keys,
  nowMs: number,
): OutgoingHttpHeaders {
  const headers = {
    'X-Amz-Date': new Date(nowMs).toISOString().replaceAll(/[-:]|\.\d+/g, ''),
    'Content-Type': 'application/octet-stream',
  }
  const path = url.pathname + url.search
  const request = { service: 's3', region, method, host: url.host, path, headers, body }
  return (
    aws4.sign(request, { accessKeyId: keyId, secretAccessKey: secret, sessionToken }).headers ?? {}
  )
}

/** Encodes every character that RFC 3986 reserves. */
export function encodeUrlPart(text: string): string {
  return encodeURIComponent(text).replaceAll(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  )
}
