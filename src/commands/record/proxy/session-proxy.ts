import { once } from 'node:events'
import { createServer, type Server, type Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import { ConnectFailure } from '../../../targets/postgres-protocol/connection/connect-failure.js'
import { ALPN } from '../../../targets/postgres-protocol/connection/tls-options.js'
import type { ConnectionSettings } from '../../../targets/postgres-protocol/settings/connection-settings.js'
import { buildUnreachableServerError, serializeMessage } from '../../../wire/server/messages.js'
import { ChannelBindingFilter, canBindThrough } from './channel-binding.js'
import { relaySocketData } from './relay.js'
import { parseStartupParameters, readOpening } from './startup.js'
import { connectUpstream, listHosts, type Upstream } from './upstream.js'

const CANCEL_HEADER_BYTES = 8

/** Observes the bytes between one client and the server, after they have been forwarded. */
export interface SessionObserver {
  client(bytes: Buffer): void
  server(bytes: Buffer): void
  /** Called when a cancel request for this session arrives on another connection. */
  cancelled(): void
  closed(how: string): void
  /** The session's cancel key from BackendKeyData, in hexadecimal. */
  readonly key: string | undefined
}

export interface ProxyOptions {
  /** The servers of the URL. The first reachable one that matches target_session_attrs is used. */
  readonly endpoints: readonly ConnectionSettings[]
  /** Called for each session, with the parameters of its startup message. */
  readonly follow: (
    startup: Readonly<Record<string, string>>,
    server: ConnectionSettings,
  ) => SessionObserver
  /** Sessions wait for this before they are forwarded. */
  readonly ready?: Promise<unknown>
  /** Reports a message to the user. */
  readonly say: (sentence: string) => void
  /** For TLS between clients and the proxy, in PEM. */
  readonly certificate?: { readonly cert: Buffer; readonly key: Buffer }
}

/**
 * A proxy that forwards all bytes between clients and a server, and passes them to an observer per
 * session.
 */
export class SessionProxy {
  private readonly clients = new Set<Socket>()
  private readonly sessions = new Map<SessionObserver, ConnectionSettings>()
  private readonly listener: Server
  /** Clients, by address and user, whose TLS login failed on channel binding. libpq retries them without TLS. */
  private readonly downgrading = new Set<string>()
  private readonly warnings = new Set<string>()

  private constructor(private readonly options: ProxyOptions) {
    const serverOptions = { allowHalfOpen: true, pauseOnConnect: true, noDelay: true }
    this.listener = createServer(serverOptions, (client) => this.accept(client))
  }

  /** Starts the proxy. Throws the system error if it cannot bind the address. */
  static async listen(
    address: { readonly host: string; readonly port: number },
    options: ProxyOptions,
  ): Promise<SessionProxy> {
    const proxy = new SessionProxy(options)
    await once(proxy.listener.listen(address), 'listening')
    proxy.listener.on('error', (error) =>
      options.say(`could not accept a client: ${error.message}`),
    )
    return proxy
  }

  get port(): number {
    const address = this.listener.address()
    return typeof address === 'object' && address !== null ? address.port : 0
  }

  get isUsed(): boolean {
    return this.clients.size > 0
  }

  async close(): Promise<void> {
    const isClosed = new Promise<void>((resolve) => this.listener.close(() => resolve()))
    for (const onlooker of this.sessions.keys()) onlooker.closed('the recording was ended')
    for (const client of this.clients) client.destroy()
    await isClosed
  }

  private accept(client: Socket): void {
    this.clients.add(client)
    client.on('error', () => undefined)
    client.on('close', () => this.clients.delete(client))
    this.open(client).catch((error: unknown) => {
      client.destroy()
      if (!(error instanceof ConnectFailure)) throw error
    })
  }

  private async open(accepted: Socket): Promise<void> {
    let client = accepted
    let isRefused = false
    for (;;) {
      const opening = await readOpening(client)
      const { certificate } = this.options
      const isPlain = client === accepted
      switch (opening.kind) {
        case 'handshake':
          if (!certificate || !isPlain) return this.refuse(client, WITHOUT_CERTIFICATE)
          client = await startTls(client, certificate)
          break
        case 'tls':
          isRefused = !certificate || !isPlain
          client.write(isRefused ? 'N' : 'S')
          // Plaintext sent before the TLS handshake may have been injected by a third party.
          if (!isRefused && opening.hasMore)
            return this.refuse(client, 'sent unexpected data during startup')
          if (certificate && isPlain) client = await startTls(client, certificate)
          break
        case 'gss':
          client.write('N')
          break
        case 'cancel':
          return this.cancel(client, opening.packet)
        case 'session':
          return this.begin(client, opening.packet)
        case 'foreign':
          return this.refuse(client, 'does not speak the PostgreSQL protocol')
        case 'gone':
          if (isRefused) return this.refuse(client, WITHOUT_CERTIFICATE)
          client.destroy()
          return
      }
    }
  }

  private refuse(client: Socket, why: string): void {
    this.options.say(`a client was rejected or disconnected: it ${why}`)
    client.destroy()
  }

  private async begin(client: Socket, packet: Buffer): Promise<void> {
    await this.options.ready
    const startup = parseStartupParameters(packet)
    const login = `${client.remoteAddress} ${startup.user}`
    const isPlain = !(client instanceof TLSSocket)
    if (isPlain && this.downgrading.has(login)) return this.reject(client, NO_FALLBACK)
    const server = await this.connectServer(client)
    if (!server) return
    if (isPlain && this.options.certificate) this.warnOnce(PLAIN_DESPITE_CERTIFICATE)
    else if (isPlain && server.isTls) this.warnOnce(PLAIN_WITHOUT_CERTIFICATE)
    else if (!isPlain && !server.isTls) this.warnOnce(PLAIN_UPSTREAM)
    const onlooker = this.options.follow(startup, server.endpoint)
    this.sessions.set(onlooker, server.endpoint)
    this.follow(client, server, { onlooker, login })
    server.socket.write(packet)
  }

  private warnOnce(warning: string): void {
    if (!this.warnings.has(warning)) this.options.say(`warning: ${warning}`)
    this.warnings.add(warning)
  }

  private reject(client: Socket, reason: string): void {
    this.warnOnce(reason)
    client.resume().end(serializeMessage(buildUnreachableServerError(`goldeneye: ${reason}`)))
  }

  /** Connects to the server. On failure, sends the client an error response, as a server would. */
  private async connectServer(client: Socket): Promise<Upstream | undefined> {
    try {
      const server = await connectUpstream(this.options.endpoints)
      if (!client.destroyed) return server
      server.socket.destroy()
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      this.options.say(error.message)
      client
        .resume()
        .end(serializeMessage(buildUnreachableServerError(`goldeneye: ${error.message}`)))
    }
    return undefined
  }

  private follow(
    client: Socket,
    server: Upstream,
    { onlooker, login }: { readonly onlooker: SessionObserver; readonly login: string },
  ): void {
    const canBind = canBindThrough(client, server.socket, this.options.certificate?.cert)
    const binding = server.isTls && !canBind ? new ChannelBindingFilter() : undefined
    server.socket.setNoDelay(true)
    this.watchForClose(client, server.socket, onlooker)
    relaySocketData(server.socket, client, {
      look: (bytes) => onlooker.server(bytes),
      ...(binding && { pass: (bytes) => binding.pass(bytes) }),
    })
    const look = (bytes: Buffer) => {
      onlooker.client(bytes)
      if (!binding?.isRejected(bytes)) return
      this.downgrading.add(login)
      this.reject(client, NO_BINDING)
      server.socket.destroy()
    }
    relaySocketData(client, server.socket, { look })
  }

  /**
   * Notifies the observer only once the server's socket closes, so that it also sees responses sent
   * after the client left.
   */
  private watchForClose(client: Socket, server: Socket, observer: SessionObserver): void {
    let first: string | undefined
    for (const [name, socket] of Object.entries({ client, server })) {
      for (const event of ['end', 'close'])
        socket.once(event, () => {
          first ??= `the ${name} closed the connection`
        })
    }
    server.once('close', () => {
      observer.closed(first ?? '')
      this.sessions.delete(observer)
    })
  }

  /** Forwards a cancel request to the server that runs the session. */
  private async cancel(client: Socket, packet: Buffer): Promise<void> {
    const key = packet.toString('hex', CANCEL_HEADER_BYTES)
    const [onlooker, endpoint] = [...this.sessions].find(([session]) => session.key === key) ?? []
    const endpoints = endpoint ? [endpoint] : listHosts(this.options.endpoints)
    // libpq sends the request unencrypted, and some servers count an encrypted one as a failed login.
    const keepsTls = (host: ConnectionSettings) =>
      client instanceof TLSSocket || host.sslNegotiation === 'direct'
    const { socket } = await connectUpstream(
      endpoints.map((host) => (keepsTls(host) ? host : { ...host, sslMode: 'disable' })),
    )
    onlooker?.cancelled()
    const ignore = () => undefined
    relaySocketData(socket, client, { look: ignore })
    relaySocketData(client, socket, { look: ignore })
    socket.write(packet)
  }
}

const WITHOUT_CERTIFICATE =
  'requested TLS; start the proxy with --cert and --key, or connect with sslmode=disable'

const BINDING_REMEDY =
  "connect with channel_binding=disable (PGCHANNELBINDING=disable), or give --cert and --key the server's own certificate"
const NO_BINDING = `SCRAM channel binding fails through the proxy: ${BINDING_REMEDY}`
const NO_FALLBACK = `rejected an unencrypted connection after a failed TLS login: ${BINDING_REMEDY}`
const PLAIN_DESPITE_CERTIFICATE =
  'a client connected unencrypted although the proxy offers TLS; set sslmode=require on the client'
const PLAIN_WITHOUT_CERTIFICATE =
  'the server uses TLS, but clients reach the proxy unencrypted; offer TLS with --cert and --key'
const PLAIN_UPSTREAM =
  'a client uses TLS, but the proxy reaches the server unencrypted; add sslmode=require to --to'

async function startTls(
  socket: Socket,
  { cert, key }: NonNullable<ProxyOptions['certificate']>,
): Promise<Socket> {
  const secure = new TLSSocket(socket, { isServer: true, cert, key, ALPNProtocols: [ALPN] })
  await new Promise<void>((resolve) => {
    secure.once('secure', () => resolve())
    // After a failed handshake, the next read notices the closed socket.
    secure.once('close', () => resolve())
    secure.on('error', () => secure.destroy())
  })
  return secure
}
