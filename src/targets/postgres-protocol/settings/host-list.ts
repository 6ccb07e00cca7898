import { existsSync } from 'node:fs'
import { isIP } from 'node:net'
import { refuse } from '../../../core/errors.js'
import type { ConnectionParameters } from './parameters.js'

export interface HostPort {
  /** A name, an address, or the folder of a Unix socket. */
  readonly host: string
  readonly port: number
  /** The IP address to connect to, instead of resolving the name. */
  readonly hostAddress?: string
  /** The real server's address, displayed instead of host and port if those belong to goldeneye's proxy. */
  readonly standsFor?: string
}

const DEFAULT_HOST = 'localhost'
const DEFAULT_PORT = 5432
const PORT_MAX = 65_535

/** PostgreSQL's default folders for Unix sockets. */
export const SOCKET_FOLDERS = ['/var/run/postgresql', '/run/postgresql', '/tmp']

/** Pairs hosts with ports: lists of equal length, or one port for all hosts. Defaults to the local server. */
export function parseHostList(
  given: ConnectionParameters,
  { looksForSocket }: { readonly looksForSocket: boolean },
): readonly HostPort[] {
  const names = listOf(given.get('host'))
  const addresses = listOf(given.get('hostaddr'))
  const ports = listOf(given.get('port'))
  const count = Math.max(names.length, addresses.length, 1)
  if (names.length > 0 && addresses.length > 0 && names.length !== addresses.length)
    return refuse(
      `There are ${names.length} hosts and ${addresses.length} addresses in hostaddr.`,
      'Give one address for each host, in the same order.',
    )
  if (ports.length > 1 && ports.length !== count)
    return refuse(
      `There are ${ports.length} ports for ${count === 1 ? 'one host' : `${count} hosts`}.`,
      'Give one port for all hosts, or one for each of them.',
    )
  return Array.from({ length: count }, (_, index) => {
    const port = parsePort(ports[index] ?? ports[0] ?? '')
    const address = parseHostAddress(addresses[index])
    const host =
      names[index] || address || (looksForSocket && findSocketFolder(port)) || DEFAULT_HOST
    return { host, port, ...(address !== undefined && { hostAddress: address }) }
  })
}

function findSocketFolder(port: number): string | undefined {
  return SOCKET_FOLDERS.find((folder) => existsSync(`${folder}/.s.PGSQL.${port}`))
}

function listOf(text: string | undefined): readonly string[] {
  return text ? text.split(',') : []
}

function parseHostAddress(text: string | undefined): string | undefined {
  if (!text) return undefined
  if (isIP(text) !== 0) return text
  return refuse(`hostaddr "${text}" is not an IP address.`, 'Use host for host names.')
}

function parsePort(text: string): number {
  const port = text.trim() === '' ? DEFAULT_PORT : Number(text)
  if (/^\s*\d*\s*$/.test(text) && port >= 1 && port <= PORT_MAX) return port
  return refuse(
    'The port in the URL must be a number from 1 to 65535.',
    'For example: postgres://user@host:5432/database.',
  )
}
