import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type RequestListener, request } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { onTestFinished } from 'vitest'
import { S3Client } from '../../src/targets/ducklake/s3/s3-client.js'
import { findFreePorts } from '../../src/targets/processes/free-ports.js'
import { startSupervised } from '../../src/targets/processes/supervisor.js'

export const KEYS = { keyId: 'KEYID4711', secret: "it's/${schema}+4712" }

export const WEED = (process.env.PATH ?? '')
  .split(delimiter)
  .map((folder) => join(folder, 'weed'))
  .find((file) => existsSync(file))

export interface S3Server {
  readonly endpoint: string
  /** Reaches the whole bucket `lake`, even during an outage. */
  readonly bucket: S3Client
  /** While this file exists, `endpoint` drops every request. A restart would take much longer. */
  readonly outageFile: string
  /** Opens another endpoint, which closes when the test ends. Returns its port. */
  useGateway(options: GatewayOptions): Promise<number>
  stop(): Promise<void>
}

interface GatewayOptions {
  readonly tls?: { readonly cert: Buffer; readonly key: Buffer }
  /** Returns the status and the S3 error code, if the request must fail. */
  readonly reject?: (asked: IncomingMessage) => readonly [number, string] | undefined
}

const SERVICES = ['s3', 'master', 'volume', 'filer']

/** Starts SeaweedFS on loopback, without telemetry. */
export async function startS3Server(): Promise<S3Server> {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-s3-'))
  const ports = await findFreePorts(SERVICES.length * 2)
  const credentials = [{ accessKey: KEYS.keyId, secretKey: KEYS.secret }]
  const identities = [{ name: 'test', credentials, actions: ['Admin'] }]
  writeFileSync(join(directory, 's3.json'), JSON.stringify({ identities }))
  const weed = startSupervised({
    program: 'env',
    arguments: listArguments(directory, ports),
    account: {},
    directory,
  })
  let log = ''
  weed.process.stderr?.on('data', (chunk) => {
    log = `${log}${chunk}`.slice(-2000)
  })
  const endpoint = new URL(`http://127.0.0.1:${ports[0]}`)
  const bucket = new S3Client(
    { ...KEYS, endpoint, bucket: 'lake', prefix: '', region: 'us-east-1', urlStyle: 'path' },
    Date.now,
  )
  // The first write creates the bucket.
  while ((await bucket.request('PUT', 'ready', 'x').catch(() => undefined)) === undefined) {
    if (weed.process.exitCode !== null) throw new Error(`SeaweedFS exited: ${log}`)
    await pause(200)
  }
  await bucket.request('DELETE', 'ready')
  const outageFile = join(directory, 'outage')
  const gateway = await startGateway(endpoint, outageFile)
  return {
    endpoint: `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`,
    bucket,
    outageFile,
    useGateway: async (options) => {
      const other = await startGateway(endpoint, outageFile, options)
      onTestFinished(() => other.close().closeAllConnections())
      return (other.address() as AddressInfo).port
    },
    stop: async () => {
      gateway.close().closeAllConnections()
      await weed.stop()
      // No flag moves these sockets.
      for (const [at, name] of SERVICES.entries())
        rmSync(`/tmp/seaweedfs-${name}-grpc-${ports[2 * at + 1]}.sock`, { force: true })
    },
  }
}

function listArguments(directory: string, ports: readonly number[]): readonly string[] {
  return [
    // Creating a second volume would block writes until the server has run for 15 seconds.
    ...['WEED_MASTER_VOLUME_GROWTH_COPY_1=1', 'weed'],
    ...['-logtostderr', 'server', `-dir=${directory}`, '-s3', `-s3.config=${directory}/s3.json`],
    ...['-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-master.telemetry=false', '-s3.port.iceberg=0'],
    ...['-master.volumeSizeLimitMB=64', '-volume.max=30', '-volume.minFreeSpace=0'],
    ...['filer', 's3'].map((name) => `-${name}.localSocket=${directory}/${name}.sock`),
    ...SERVICES.flatMap((name, at) => [
      `-${name}.port=${ports[2 * at]}`,
      `-${name}.port.grpc=${ports[2 * at + 1]}`,
    ]),
  ]
}

async function startGateway(
  endpoint: URL,
  outageFile: string,
  { tls, reject }: GatewayOptions = {},
) {
  const forward: RequestListener = (asked, response) => {
    const [status, code] = reject?.(asked) ?? []
    if (status)
      return void asked
        .resume()
        .on('end', () => response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`))
    if (existsSync(outageFile)) return void response.destroy()
    const { method, url: path, headers } = asked
    const forwarded = request(endpoint, { method, path, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    )
    asked.pipe(forwarded.on('error', () => response.destroy()))
  }
  const gateway = tls ? createTlsServer(tls, forward) : createServer(forward)
  await once(gateway.listen(0, '127.0.0.1'), 'listening')
  return gateway
}
