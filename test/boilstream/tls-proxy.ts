import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { createSecureContext, TLSSocket } from 'node:tls'

export interface TlsProxyOptions {
  /** The plaintext ports to forward connections to, round robin. */
  readonly upstream: readonly number[]
  /** PEM. */
  readonly cert: string
  readonly key: string
  /** Whether the client may start with an SSLRequest, or only with direct TLS. */
  readonly takes: 'both' | 'direct'
}

const SSL_REQUEST = Buffer.from([0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f])
const TLS_HANDSHAKE = 0x16

/** A TLS-terminating proxy in front of one or more nodes. It rejects plaintext clients. */
export class TlsProxy {
  private readonly sockets = new Set<Socket>()
  private turn = 0

  private constructor(
    private readonly options: TlsProxyOptions,
    private readonly server: Server,
  ) {}

  static async open(options: TlsProxyOptions): Promise<TlsProxy> {
    const server = createServer()
    const door = new TlsProxy(options, server)
    server.on('connection', (socket) => door.meet(socket))
    await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
    return door
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port
  }

  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => void this.server.close(() => resolve()))
    for (const socket of this.sockets) socket.destroy()
    await closed
  }

  private meet(socket: Socket): void {
    this.keep(socket)
    socket.once('data', (bytes: Buffer) => {
      socket.pause()
      const isSslRequest = bytes.equals(SSL_REQUEST)
      if (isSslRequest && this.options.takes === 'both') socket.write('S')
      else if (bytes[0] === TLS_HANDSHAKE) socket.unshift(bytes)
      else return void socket.destroy()
      this.forward(socket)
    })
  }

  private forward(socket: Socket): void {
    const { cert, key, upstream } = this.options
    const secure = new TLSSocket(socket, {
      isServer: true,
      secureContext: createSecureContext({ cert, key }),
      ALPNProtocols: ['postgresql'],
    })
    const node = connect(upstream[this.turn++ % upstream.length] as number, '127.0.0.1')
    node.setNoDelay(true)
    socket.setNoDelay(true)
    this.keep(node)
    for (const one of [secure, node])
      one.on('error', () => undefined).on('close', () => [secure, node].map((it) => it.destroy()))
    secure.pipe(node).pipe(secure)
  }

  private keep(socket: Socket): void {
    this.sockets.add(socket)
    socket.on('error', () => socket.destroy())
    socket.on('close', () => this.sockets.delete(socket))
  }
}
