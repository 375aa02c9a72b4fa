// apk, for adding tools to an Alpine container.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { type Commands, command, Failure, unsupported } from '../admin/command.ts'
import { configLines } from '../kernel/config-files.ts'
import { Installer } from './installer.ts'
import { installableNames } from './missing-package.ts'
import { packagesAt } from './repositories.ts'

const apk = command(
  {
    usage: '{ add | del | update | upgrade } [PACKAGE]...',
    flags: 'q|quiet',
    harmless: 'no-cache U|update|update-cache no-progress',
  },
  async (invocation) => {
    const {
      fs,
      options,
      operands: [verb = '', ...names],
    } = invocation
    const print = (line: string) => void (options.has('q') || invocation.print(line))
    const verbs = ['add', 'del', 'update', 'upgrade']
    if (!verbs.includes(verb)) throw unsupported('apk', `'${verb}'`, verbs)
    const installer = new Installer(
      invocation,
      'apk',
      configLines(fs.tryRead('/etc/apk/repositories')).flatMap((url) => packagesAt(url, 'apk') ?? []),
    )
    if (!installer.isWritable)
      throw new Failure(
        `ERROR: Unable to lock database: ${fs.root.mount.readOnly ? 'Read-only file system' : 'Permission denied'}`,
        99,
      )
    if (verb === 'update') return print(`OK: ${installer.available.length} distinct packages available`)
    // The repository has one version of each package.
    if (verb === 'upgrade') return print(`OK: ${installer.installed.length} packages`)
    const wanted = installableNames(invocation.host, installer, names).map((name) => {
      const found = installer.candidate(name)
      if (!found)
        throw new Failure(
          notSupported(`ERROR: unable to select packages:\n  ${name} (no such package)\nthe package ${name}`),
        )
      return found
    })
    const changed = wanted.filter(({ name }) => (installer.find(name) === undefined) === (verb === 'add'))
    if (verb === 'add') await installer.fetch(changed, (url, reason) => new Failure(`ERROR: ${url}: ${reason}`))
    for (const [at, one] of changed.entries()) {
      print(`(${at + 1}/${changed.length}) ${verb === 'add' ? 'Installing' : 'Purging'} ${one.name} (${one.version})`)
      if (verb === 'add') await installer.install(one)
      else installer.remove(one, true)
    }
    print(`OK: ${installer.installed.length} packages`)
  },
)

export const commands: Commands = { apk }
