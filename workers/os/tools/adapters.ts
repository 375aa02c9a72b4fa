// Runs the tools that are written against ToolIo as programs.
import type { Program } from '../../simulation/host.ts'
import type { Commands } from '../admin/command.ts'
import { attempt } from '../fs/errno.ts'
import { StandardInput } from './standard-input.ts'
import type { Tool } from './tool.ts'

function program(load: () => Promise<Tool>): Program {
  return async (host) => {
    const { args, env, fs, stdio } = host
    const input = new StandardInput(host, () => {})
    return (await host.load(load))({
      ...{ args, env, out: stdio.stdout, err: stdio.stderr, nowMs: host.clock.unixMs() },
      read: () => input.read(),
      readFile: (path) => fs.tryRead(path),
      writeFile: (path, text) => attempt(() => fs.writeFile(path, text))?.message,
      removeFile: (path) => fs.unlink(path),
    })
  }
}

const awk = program(async () => (await import('./awk/awk.ts')).awk)
const editor = (name: string): Program => program(async () => (await import('./ex.ts')).editor(name))

export const commands: Commands = {
  ...{ awk, gawk: awk, ex: editor('ex'), nano: editor('nano'), vi: editor('vi'), vim: editor('vim') },
  htpasswd: program(async () => (await import('./htpasswd.ts')).htpasswd),
  jq: program(async () => (await import('./jq/jq.ts')).jq),
  openssl: program(async () => (await import('./openssl.ts')).openssl),
  sed: program(async () => (await import('./sed/sed.ts')).sed),
}
