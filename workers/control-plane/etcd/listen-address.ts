import type { EtcdConfig } from './config.ts'

/** The address to listen on. Unlike etcd: with several addresses or a host name, a member listens on all. */
export function bindAddress({ flags }: EtcdConfig, flag: string): string | undefined {
  const hosts = flags.all(flag).map((url) => url.replace(/^\w+:\/\/|:\d+$/g, '').replace(/^localhost$/, '127.0.0.1'))
  const [first = ''] = hosts
  return /^[1-9][\d.]+$/.test(first) && hosts.every((one) => one === first) ? first : undefined
}
