import { type OutgoingHttpHeaders, request as requestHttp } from 'node:http'
import { request as requestHttps } from 'node:https'
import { text } from 'node:stream/consumers'
import type { S3Request } from './signature.js'

const REQUEST_MS_MAX = 30_000

export interface HttpResponse {
  readonly status: number
  readonly body: string
}

/** Follows no redirect, because only the configured endpoint may receive a signed request. Throws without a response. */
export function sendHttpRequest(
  { method, url, body }: S3Request,
  options: { readonly headers: OutgoingHttpHeaders; readonly ca?: string },
): Promise<HttpResponse> {
  const request = url.protocol === 'https:' ? requestHttps : requestHttp
  const signal = AbortSignal.timeout(REQUEST_MS_MAX)
  return new Promise((resolve, reject) => {
    const fail = ({ code, message }: NodeJS.ErrnoException) =>
      reject(
        new Error(`${method} got no response (${signal.aborted ? 'timeout' : (code ?? message)})`),
      )
    request(url, { ...options, method, signal }, (response) =>
      text(response).then((all) => resolve({ status: response.statusCode ?? 0, body: all }), fail),
    )
      .on('error', fail)
      .end(body)
  })
}
