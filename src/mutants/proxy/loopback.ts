import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'

/** Connects a proxy to a connection handler in this process. The owner must call `close`. */
export class Loopback {
  private readonly server: Server
  private readonly listening: Promise<unknown>

  constructor(accept: (socket: Socket) => void) {
    this.server = createServer(accept).listen(0, '127.0.0.1')
    this.listening = once(this.server, 'listening')
  }

  async connect(): Promise<Socket> {
    await this.listening
    const socket = connect((this.server.address() as AddressInfo).port, '127.0.0.1')
    await once(socket, 'connect')
    return socket
  }

  /** Stops listening, and resolves when all accepted connections have ended. */
  async close(): Promise<void> {
    await this.listening
    await new Promise((resolve) => this.server.close(resolve))
  }
}
