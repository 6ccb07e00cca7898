import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import {
  type DaemonStartResult,
  type LabAction,
  type LabFile,
  type LabState,
  type LabUpOptions,
  labFilePath,
} from './daemon.js'
import { type Lab, startLab } from './lab.js'

// The background process that `lab up` starts. It runs a lab and serves HTTP requests on loopback.
type Options = LabUpOptions & { readonly directory: string }

process.once('message', (options: Options) => {
  startLabDaemon(options).then(
    (state) => process.send?.({ state } satisfies DaemonStartResult),
    (error: Error) =>
      process.send?.({ error: error.message } satisfies DaemonStartResult, () => process.exit(1)),
  )
})

async function startLabDaemon(options: Options): Promise<LabState> {
  const lab = await startLab({ ...options, mutations: new Set(options.mutants ?? []) })
  const description = labFilePath(options.directory)
  const down = async () => {
    await lab.close()
    rmSync(description, { force: true })
  }
  const token = randomBytes(24).toString('hex')
  const server = createServer(async ({ headers, url = '' }, response) => {
    if (headers.authorization !== token) return response.writeHead(403).end()
    const [, action, node = ''] = url.split('/')
    try {
      if (action === 'down') await down()
      else await applyLabAction(lab, action as LabAction | 'status', node)
      response.end(JSON.stringify(await readLabState(lab, options)))
    } catch (error) {
      response.writeHead(409).end((error as Error).message)
    }
    if (action === 'down') response.once('finish', () => process.exit(0))
    return undefined
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const file: LabFile = { pid: process.pid, port, token }
  writeFileSync(description, JSON.stringify(file), { mode: 0o600 })
  for (const signal of ['SIGTERM', 'SIGINT'])
    process.once(signal, () => void down().then(() => process.exit(0)))
  return readLabState(lab, options)
}

async function applyLabAction(lab: Lab, action: LabAction | 'status', node: string): Promise<void> {
  if (action !== 'status') await lab[action](node)
}

async function readLabState(lab: Lab, { directory, mutants = [] }: Options): Promise<LabState> {
  const nodes = await lab.status()
  const { endpoints } = lab
  return { directory, pid: process.pid, mutants, endpoints, leader: lab.leader(), nodes }
}
