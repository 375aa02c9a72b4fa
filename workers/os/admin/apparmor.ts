// apparmor_parser and aa-status: load profiles into a node's kernel and list them.

import type { FileSystem } from '../fs/file-system.ts'
import { appArmorDirectory } from '../kernel/sysfs.ts'
import { readInput } from '../read-input.ts'
import { type Commands, command, Failure, type Invocation } from './command.ts'

const profiles = `${appArmorDirectory}/policy/profiles/`

function loadedProfiles({ host }: Invocation): string[] {
  return ['cri-containerd.apparmor.d', ...host.disk.list(profiles).map((path) => path.slice(profiles.length))].sort()
}

function readProfiles(fs: FileSystem, path: string): string[] {
  if (!fs.access(path)) throw new Failure(`File ${path} not found, skipping...`)
  return fs.stat(path).type === 'file'
    ? [fs.readFile(path)]
    : fs.readdir(path).flatMap((name) => fs.tryRead(`${path}/${name}`) ?? [])
}

const parser = command(
  { usage: '[FILE]...', flags: 'R|remove', harmless: 'a|add r|replace q|quiet W|write-cache' },
  async (invocation) => {
    const { host, fs, options, operands } = invocation
    if (!fs.can('MAC_ADMIN')) throw new Failure('apparmor_parser: Sorry. You need root privileges to run this program.')
    for (const text of operands.length > 0
      ? operands.flatMap((path) => readProfiles(fs, path))
      : [await readInput(host)]) {
      const names = [...text.matchAll(/^\s*(?:profile\s+)?([\w./-]+)(?:\s+\S+=\S*(?:\([^)]*\))?|\s+\([^)]*\))*\s*\{/gm)]
      if (names.length === 0) throw new Failure('AppArmor parser error at line 1: syntax error, unexpected end of file')
      for (const [, name] of names)
        if (options.has('R')) host.disk.remove(profiles + name)
        else host.disk.write(profiles + name, text)
    }
    host.disk.write(
      `${appArmorDirectory}/profiles`,
      loadedProfiles(invocation)
        .map((name) => `${name} (enforce)\n`)
        .join(''),
    )
  },
)

const status = command({}, (invocation) => {
  const names = loadedProfiles(invocation)
  invocation.print(
    'apparmor module is loaded.',
    `${names.length} profiles are loaded.`,
    `${names.length} profiles are in enforce mode.`,
    ...names.map((name) => `   ${name}`),
    '0 profiles are in complain mode.',
  )
})

export const commands: Commands = { 'aa-status': status, apparmor_parser: parser }
