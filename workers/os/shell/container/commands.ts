// The everyday commands of busybox and of a Debian base system, by name.
import type { Behaviour } from './command.ts'
import { programOf, type ShellCommand } from './command.ts'
import * as files from './file-commands.ts'
import * as network from './network-commands.ts'
import { shellBehaviour } from './shell.ts'
import * as system from './system-commands.ts'
import { testExpression } from './test-expression.ts'
import * as text from './text-commands.ts'
import { lateTool, tar } from './text-tool.ts'

/** In every userland. */
const common: Readonly<Record<string, ShellCommand>> = {
  '[': (args, scope) => testExpression(args, scope, '['),
  arch: system.arch,
  awk: lateTool(async () => (await import('../../tools/awk/awk.ts')).awk),
  base64: lateTool(async () => (await import('../../tools/text-filters.ts')).base64),
  basename: files.basename,
  cat: files.cat,
  chmod: files.chmod,
  chown: files.chmod,
  cmp: lateTool(async () => (await import('../../tools/cmp.ts')).cmp),
  cp: files.cp,
  cut: text.cut,
  date: system.date,
  diff: lateTool(async () => (await import('../../tools/diff.ts')).diff),
  dirname: files.dirname,
  echo: (args, scope) => {
    scope.stdout(`${args[0] === '-n' ? args.slice(1).join(' ') : `${args.join(' ')}\n`}`)
    return 0
  },
  env: system.env,
  expr: text.expr,
  false: system.fail,
  find: async (args, scope) => (await scope.host.load(() => import('./find-command.ts'))).find(args, scope),
  grep: text.grep,
  gunzip: lateTool(async () => (await import('../../tools/gzip.ts')).gunzip),
  gzip: lateTool(async () => (await import('../../tools/gzip.ts')).gzip),
  head: text.head,
  hostname: system.hostname,
  ls: files.ls,
  md5sum: lateTool(async () => (await import('../../tools/checksum.ts')).md5sum),
  mkdir: files.mkdir,
  mv: files.mv,
  od: lateTool(async () => (await import('../../tools/od.ts')).od),
  printenv: system.printenv,
  printf: text.printf,
  pwd: system.pwd,
  rev: lateTool(async () => (await import('../../tools/text-filters.ts')).rev),
  rm: files.rm,
  sed: lateTool(async () => (await import('../../tools/sed/sed.ts')).sed),
  seq: text.seq,
  sha1sum: lateTool(async () => (await import('../../tools/checksum.ts')).sha1sum),
  sha256sum: lateTool(async () => (await import('../../tools/checksum.ts')).sha256sum),
  sleep: system.sleep,
  sort: text.sort,
  tac: lateTool(async () => (await import('../../tools/text-filters.ts')).tac),
  tail: text.tail,
  tar,
  tee: files.tee,
  test: (args, scope) => testExpression(args, scope, 'test'),
  timeout: system.timeout,
  touch: files.touch,
  tr: lateTool(async () => (await import('../../tools/text-filters.ts')).tr),
  true: system.succeed,
  uname: system.uname,
  uniq: text.uniq,
  wc: text.wc,
  which: system.which,
  yes: system.yes,
  zcat: lateTool(async () => (await import('../../tools/gzip.ts')).zcat),
}

const busyboxOnly: Readonly<Record<string, ShellCommand>> = {
  hexdump: lateTool(async () => (await import('../../tools/xxd.ts')).hexdump),
  nc: network.nc,
  nslookup: network.nslookup,
  ping: network.ping,
  wget: network.wget,
  xxd: lateTool(async () => (await import('../../tools/xxd.ts')).xxd),
}

const debianOnly: Readonly<Record<string, ShellCommand>> = {
  dig: network.dig,
  curl: network.curl,
  getent: network.getent,
}

const behaviours = new Map<ShellCommand, Behaviour>()

/** Undefined when that userland has no such command. */
export function findCommand(name: string): Behaviour | undefined {
  if (/^(|a|ba|da)sh$/.test(name)) return shellBehaviour
  const own = Object.hasOwn(busyboxOnly, name) ? busyboxOnly : debianOnly
  const command = Object.hasOwn(common, name) ? common[name] : Object.hasOwn(own, name) ? own[name] : undefined
  if (!command) return undefined
  const known = behaviours.get(command) ?? programOf(command)
  behaviours.set(command, known)
  return known
}
