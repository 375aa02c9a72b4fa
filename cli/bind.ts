import { once } from 'node:events'
import type { AddressInfo, Server } from 'node:net'

/** Starts listening, and reports where. Port 0 picks a free port. */
export async function bind(server: Server, port: number, address: string): Promise<{ url: string; port: number }> {
  try {
    await once(server.listen({ port, host: address }), 'listening')
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    const reason = code === 'EADDRINUSE' ? `port ${port} is in use: choose another port` : message
    throw new Error(`cannot listen on ${address}: ${reason}`, { cause: error })
  }
  const bound = (server.address() as AddressInfo).port
  return { url: `http://${address.includes(':') ? `[${address}]` : address}:${bound}`, port: bound }
}
