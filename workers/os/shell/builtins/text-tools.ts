// The text tools of the floor below as commands of this shell. Those that are large are brought in when first used.
import { base64, cut, grep, head, nl, paste, rev, tac, tail, tr, uniq, wc } from '../../tools/text-filters.ts'
import type { Tool } from '../../tools/tool.ts'
import type { Builtin, BuiltinContext } from '../builtin.ts'
import { readable } from '../redirect.ts'

export const textTools: Readonly<Record<string, Builtin>> = {
  awk: late(async () => (await import('../../tools/awk/awk.ts')).awk),
  base64: command(base64),
  cmp: late(async () => (await import('../../tools/cmp.ts')).cmp),
  column: late(async () => (await import('../../tools/column.ts')).column),
  cut: command(cut),
  diff: late(async () => (await import('../../tools/diff.ts')).diff),
  egrep: command((io) => grep({ ...io, args: ['-E', ...io.args] })),
  ex: late(async () => (await import('../../tools/ex.ts')).editor('ex')),
  fgrep: command((io) => grep({ ...io, args: ['-F', ...io.args] })),
  gawk: late(async () => (await import('../../tools/awk/awk.ts')).awk),
  grep: command(grep),
  gunzip: late(async () => (await import('../../tools/gzip.ts')).gunzip),
  gzip: late(async () => (await import('../../tools/gzip.ts')).gzip),
  head: command(head),
  hexdump: late(async () => (await import('../../tools/xxd.ts')).hexdump),
  htpasswd: late(async () => (await import('../../tools/htpasswd.ts')).htpasswd),
  jq: late(async () => (await import('../../tools/jq/jq.ts')).jq),
  md5sum: late(async () => (await import('../../tools/checksum.ts')).md5sum),
  nano: late(async () => (await import('../../tools/ex.ts')).editor('nano')),
  nl: command(nl),
  od: late(async () => (await import('../../tools/od.ts')).od),
  openssl: async (context) => {
    const { host } = context.shell
    // It alone asks the network.
    if (context.args[0] === 's_client') return (await host.load(() => import('./s-client.ts'))).sClient(context)
    return runTool((await host.load(() => import('../../tools/openssl.ts'))).openssl, context)
  },
  paste: command(paste),
  rev: command(rev),
  sed: late(async () => (await import('../../tools/sed/sed.ts')).sed),
  sha1sum: late(async () => (await import('../../tools/checksum.ts')).sha1sum),
  sha256sum: late(async () => (await import('../../tools/checksum.ts')).sha256sum),
  sort: late(async () => (await import('../../tools/sort.ts')).sort),
  tac: command(tac),
  tail: command(tail),
  tar: async (context) => {
    const { files, host } = context.shell
    const { tar } = await host.load(() => import('../../tools/tar.ts'))
    const folders = {
      isFolder: (path: string) => files.isFolder(path),
      listFolder: (path: string) => files.list(path),
      makeFolder: (path: string) => files.makeFolder(path),
    }
    return runTool((io) => tar({ ...io, ...folders }, 'gnu'), context)
  },
  tr: command(tr),
  uniq: command(uniq),
  vi: late(async () => (await import('../../tools/ex.ts')).editor('vi')),
  vim: late(async () => (await import('../../tools/ex.ts')).editor('vim')),
  wc: command(wc),
  xxd: late(async () => (await import('../../tools/xxd.ts')).xxd),
  zcat: late(async () => (await import('../../tools/gzip.ts')).zcat),
}

function late(load: () => Promise<Tool>): Builtin {
  return async (context) => runTool(await context.shell.host.load(load), context)
}

function command(tool: Tool): Builtin {
  return (context) => runTool(tool, context)
}

async function runTool(tool: Tool, { args, shell, input, out, err }: BuiltinContext): Promise<number> {
  const { files, host, job } = shell
  const forget = job.onInterrupt(() => input.wake())
  const env: Record<string, string> = {}
  for (const name of shell.exported) env[name] = shell.variables.get(name) ?? ''
  const status = await tool({
    args,
    read: async () => (job.interrupted ? undefined : input.read()),
    readFile: (path) => readable(files, host, path),
    writeFile: (path, text) => files.write(path, text, false),
    removeFile: (path) => files.removeFile(path),
    out: (text) => {
      if (!job.interrupted) out(text)
    },
    err,
    env,
    nowMs: host.clock.unixMs(),
  })
  forget()
  job.check()
  return status
}
