import { PASSWORD, startBoilStream } from './cluster.js'

// Starts the test server for trying the steps of docs/guides/boilstream.md manually. Run `npx tsx
// test/boilstream/serve.ts`, and stop it with Ctrl-C.
const cluster = await startBoilStream()
if (!cluster) throw new Error('there is no openssl to make a certificate with')
process.stdout.write(`export PGPASSWORD=${PASSWORD}
export BOILSTREAM='${cluster.url()}'
export BOILSTREAM_GATEWAY='${cluster.url('memory', cluster.gateway)}&sslnegotiation=direct'
`)
process.once('SIGINT', () => void cluster.close())
process.once('SIGTERM', () => void cluster.close())
