import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import * as z from 'zod'
import { UsageError } from '../core/errors.js'
import { STORAGE_NODE } from '../core/node-control.js'
import type { S3Settings } from '../targets/ducklake/s3/s3-client.js'
import type { NodeCommands } from '../targets/postgres-protocol/command-control.js'

/** No part of the prefix starts with a dot, and none needs quoting in a URL, a glob or SQL. */
const S3_PATH = /^s3:\/\/[a-z0-9][a-z0-9.-]*(?:\/[\w-][\w.-]*)*\/?$/
const ENDPOINT = /^https?:\/\/(?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?\/?$/i

const variable = z.strictObject(
  { env: z.string().min(1).describe('The name of the environment variable.') },
  'must name an environment variable, as in { "env": "LAKE_KEY" }',
)

/** The `lakeStorage` setting. */
export const lakeStorageSchema = z.strictObject({
  endpoint: z
    .string()
    .refine(
      (text) => ENDPOINT.test(text) && URL.canParse(text),
      'must be a URL without a path or login, such as https://s3.example:9000',
    )
    .describe('The HTTP or HTTPS URL of the S3 server, without a path.'),
  prefix: z
    .string()
    .regex(S3_PATH, 'must have the form s3://bucket/prefix, with letters, digits, "_", "-" and "."')
    .describe('An existing bucket and a prefix, such as `s3://lake/tests`.'),
  region: z
    .string()
    .regex(/^[\w-]+$/, 'must be a region such as us-east-1')
    .default('us-east-1')
    .describe('The region for which requests are signed.'),
  urlStyle: z
    .enum(['path', 'vhost'])
    .default('path')
    .describe('Whether the bucket is part of the path or of the host name.'),
  caFile: z
    .string()
    .min(1)
    .optional()
    .describe(
      "A PEM file with the certificates that goldeneye and the client trust for HTTPS. Default: the system's.",
    ),
  keyId: variable.describe('Where to read the access key id.'),
  secret: variable.describe('Where to read the secret access key.'),
  sessionToken: variable.optional().describe('Where to read the session token of temporary keys.'),
  faults: z
    .strictObject({
      'stop-storage': z.string().trim().min(1).describe('Makes the storage unavailable.'),
      'start-storage': z.string().trim().min(1).describe('Makes it available again.'),
    })
    .optional()
    .describe('The shell commands for `--faults storage-outage`.'),
})

export type LakeStorageConfig = z.output<typeof lakeStorageSchema>

export function listKeyVariables(config: LakeStorageConfig | undefined): readonly string[] {
  return [config?.keyId, config?.secret, config?.sessionToken].flatMap((key) => key?.env ?? [])
}

/** Describes the storage as a cluster of one node. Undefined if it has no fault commands. */
export function toStorageCommands(config: LakeStorageConfig | undefined): NodeCommands | undefined {
  if (!config?.faults) return undefined
  const { hostname, port, protocol } = new URL(config.endpoint)
  const address = `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`
  return { ...config.faults, nodes: { [STORAGE_NODE]: address } }
}

/** The commands that can repair what a run has left broken, in the cluster or in the storage. */
export function mergeRepairCommands({
  faults,
  lakeStorage,
}: {
  readonly faults?: NodeCommands
  readonly lakeStorage?: LakeStorageConfig
}): NodeCommands | undefined {
  const storage = toStorageCommands(lakeStorage)
  return storage ? { ...faults, ...storage, nodes: { ...faults?.nodes, ...storage.nodes } } : faults
}

/** Reads the keys from the configured variables, and from nowhere else. Throws UsageError. */
export function resolveS3Settings(config: LakeStorageConfig): S3Settings {
  const { endpoint, prefix, region, urlStyle, keyId, secret, sessionToken } = config
  const [bucket = '', ...parts] = prefix.slice('s3://'.length).split('/').filter(Boolean)
  return {
    endpoint: new URL(endpoint),
    bucket,
    prefix: parts.map((part) => `${part}/`).join(''),
    region,
    urlStyle,
    ca: config.caFile === undefined ? undefined : readCertificates(config.caFile),
    keyId: readKey(keyId.env, 'keyId'),
    secret: readKey(secret.env, 'secret'),
    sessionToken: sessionToken && readKey(sessionToken.env, 'sessionToken'),
  }
}

function readCertificates(file: string): S3Settings['ca'] {
  try {
    const pem = readFileSync(file, 'utf8')
    new X509Certificate(pem) // Throws if there is none.
    return { file: resolve(file), pem }
  } catch {
    throw new UsageError(
      `lakeStorage.caFile is ${file}, which is not a readable PEM certificate`,
      'check the path, which is relative to the config file',
    )
  }
}

function readKey(name: string, setting: string): string {
  const value = process.env[name]?.trim()
  if (value) return value
  throw new UsageError(
    `lakeStorage.${setting} is read from ${name}, which is not set`,
    `export ${name} before you run goldeneye; it does not look for keys anywhere else`,
  )
}
