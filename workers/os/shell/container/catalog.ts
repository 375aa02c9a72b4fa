// The tools of container images, by name.
import type { Program } from '../../../simulation/host.ts'

const common =
  '[ arch awk base64 basename cat chmod chown cmp cp cut date diff dirname echo env expr false find grep gunzip gzip head hostname ls md5sum mkdir mv od printenv printf pwd rev rm sed seq sh sha1sum sha256sum sleep sort tac tail tar tee test timeout touch tr true uname uniq wc which yes zcat'

export const toolNames = {
  busybox: `${common} ash busybox hexdump nc nslookup ping wget xxd`.split(' '),
  debian: `${common} bash curl dash`.split(' '),
}

const all = new Set([...toolNames.busybox, ...toolNames.debian, 'dig', 'getent'])

export function containerTool(name: string): Program | undefined {
  return all.has(name)
    ? async (host) => (await host.load(() => import('./run-tool.ts'))).runTool(host, name)
    : undefined
}
