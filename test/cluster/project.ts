import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pg from 'pg'
import { expect, onTestFinished } from 'vitest'
import { startLab } from '../../src/lab/lab.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { goldeneye, newPlace } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'
import { type AsyncClusterOptions, startAsyncCluster } from './async-cluster.js'

export const toUrl = (hosts: readonly string[]) => `postgres://me@${hosts.join()}/lab`

/** Starts a three-node lab that stops when the test ends. */
export async function useLab(...mutants: MutantName[]) {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-cluster-'))
  const lab = await startLab({ nodes: 3, directory, mutations: new Set(mutants) })
  onTestFinished(async () => {
    await lab.close()
    rmSync(directory, { recursive: true, force: true, maxRetries: 3 })
  })
  return { lab, directory, hosts: lab.endpoints.map(({ host, port }) => `${host}:${port}`) }
}

export async function useAsyncCluster(options: Partial<AsyncClusterOptions> = {}) {
  const cluster = await startAsyncCluster({ lagMs: 0, leader: 0, ...options })
  onTestFinished(cluster.close)
  return cluster
}

/** On a healthy cluster, a generous lag costs nothing and keeps a slow machine from causing a finding. */
export const GENEROUS = { maxLag: '5m' }

/** A user's project folder, whose config file has only this URL and these settings. */
export function createProject(url: string, settings: object = {}) {
  const place = newPlace()
  const write = (file: string, text: string) => writeFileSync(join(place.folder, file), text)
  const read = (file: string) => readFileSync(join(place.folder, file), 'utf8')
  const configure = (more: object) =>
    write(
      'goldeneye.config.json',
      JSON.stringify({ targets: { db: { kind: 'pg', url, ...more } }, subject: 'db' }),
    )
  configure(settings)
  /** Runs a command, asserts its exit code and returns its output. */
  const run = async (command: string, code: number, env: Record<string, string> = {}) => {
    const ended = await goldeneye(place, command.split(' '), env)
    const output = ended.stdout + ended.stderr
    expect(ended.code, output).toBe(code)
    return output
  }
  const replay = (sql: string, code: number, flags = '') => {
    write('script.sql', sql)
    return run(`replay script.sql ${flags}`.trim(), code)
  }
  let configCount = 0
  /** Copies the config file, and adds the workload `fixed` with this case. Returns the flag that selects the copy. */
  const addFixedWorkload = (text: string) => {
    writeFixedWorkloads(place, { fixed: text }, JSON.parse(read('goldeneye.config.json')))
    // The shared process imports each path only once.
    const file = `fixed-${++configCount}.mjs`
    renameSync(join(place.folder, 'goldeneye.config.mjs'), join(place.folder, file))
    return `--config ${file}`
  }
  /** Records a suite whose only case besides the corpus is this one. */
  const record = (text: string, flags = '') =>
    run(
      `check --update ${addFixedWorkload(text)} --workload fixed --cases 1 --runs 1 ${flags}`.trim(),
      0,
    )
  return {
    place,
    write,
    read,
    configure,
    run,
    replay,
    addFixedWorkload,
    record,
    report: () => JSON.parse(read('reports/latest/report.json')),
  }
}

export async function queryNode(host: string | undefined, sql: string) {
  const client = new pg.Client(toUrl([host ?? '']))
  await client.connect()
  try {
    const results = [await client.query({ text: sql, rowMode: 'array' })].flat()
    return results.at(-1)?.rows.flat()
  } finally {
    await client.end()
  }
}

export async function listLeftovers(hosts: readonly string[]) {
  const sql = `SELECT database_name || '.' || schema_name AS name FROM duckdb_schemas() WHERE name LIKE '%goldeneye%'
    UNION ALL SELECT table_name FROM duckdb_tables() WHERE table_name LIKE 'goldeneye%'`
  return (await Promise.all(hosts.map((host) => queryNode(host, sql)))).flat()
}
