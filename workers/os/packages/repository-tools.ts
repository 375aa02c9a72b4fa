// The commands with which installation guides add a repository and its key.

import { decodeBase64 } from '../../apimachinery/base64.ts'
import { notSupported } from '../../apimachinery/not-supported.ts'
import { type Commands, choose, command, Failure, type Invocation, unsupported } from '../admin/command.ts'
import { basename } from '../fs/path.ts'
import { readInput } from '../read-input.ts'
import { fetchFile } from './fetch-file.ts'
import { osRelease } from './sources.ts'

async function readKey({ host, fs }: Invocation, path = '-'): Promise<string> {
  const text = path === '-' ? await readInput(host) : fs.readFile(path)
  const [, data] = /-----BEGIN PGP [A-Z ]+-----\n(?:.+: .*\n)*\n([\w+/=\n]+?)\n(?:=\S{4}\n)?-----END/.exec(text) ?? []
  const key = data && decodeBase64(data.replaceAll('\n', ''))
  if (!key) throw new Failure('gpg: no valid OpenPGP data found.', 2)
  return key
}

const gpg = command(
  { usage: '--dearmor [FILE]', flags: 'dearmor|dearmour o|output= yes version', harmless: 'batch no-tty q|quiet' },
  async (invocation) => {
    const { host, fs, options, operands, print } = invocation
    if (options.has('version')) return print('gpg (GnuPG) 2.4.7')
    if (!options.has('dearmor')) throw unsupported('gpg', 'this operation', ['--dearmor'])
    const [input] = operands
    const output = options.get('o') ?? (input && input !== '-' ? `${input}.gpg` : '-')
    const key = await readKey(invocation, input)
    if (output === '-') return host.stdio.stdout(key)
    // gpg would ask on the terminal.
    if (fs.access(output) && !options.has('yes'))
      throw new Failure(`gpg: dearmoring failed: File exists\ngpg: use --yes to overwrite '${output}'`, 2)
    fs.writeFile(output, key)
  },
)

const aptKey = command({ usage: 'add FILE', flags: 'keyring=' }, (invocation) => {
  const { fs, options, operands, print, warn } = invocation
  const keyring = options.get('keyring') ?? '/etc/apt/trusted.gpg'
  const add = async (): Promise<void> => {
    if (fs.credentials.uid !== 0) throw new Failure('E: This command can only be used by root.')
    warn('Warning: apt-key is deprecated. Manage keyring files in trusted.gpg.d instead (see apt-key(8)).', 0)
    fs.writeFile(keyring, (fs.tryRead(keyring) ?? '') + (await readKey(invocation, operands[1])))
    print('OK')
  }
  return choose('apt-key', { add }, operands[0] ?? '')()
})

const addAptRepository = command(
  { usage: "'deb URL SUITE [COMPONENT]...'", flags: 'n|no-update', harmless: 'y|yes u|update' },
  ({ host, fs, options, operands }) => {
    const line = operands.join(' ').replace(/\s+/g, ' ').trim()
    const [, url] = /^deb (?:\[[^\]]*\] )?(\w+:\S+) \S/.exec(line) ?? []
    if (url === undefined) throw unsupported('add-apt-repository', `'${line}'`, ["'deb URL SUITE'"])
    if (fs.credentials.uid !== 0) throw new Failure('Error: must run as root')
    fs.writeFile(`/etc/apt/sources.list.d/archive_uri-${url.replace(/\W+/g, '_')}.list`, `${line}\n`)
    return options.has('n') ? 0 : host.processes.replace(['apt-get', 'update'])
  },
)

const lsbRelease = command(
  { flags: 'a|all i|id d|description r|release c|codename s|short' },
  ({ fs, options, print }) => {
    const fields = [
      ['i', 'Distributor ID', osRelease(fs, 'NAME').replace(/ .*/, '')],
      ['d', 'Description', osRelease(fs, 'PRETTY_NAME')],
      ['r', 'Release', osRelease(fs, 'VERSION_ID')],
      ['c', 'Codename', osRelease(fs, 'VERSION_CODENAME') || 'n/a'],
    ] as const
    for (const [flag, label, value] of fields)
      if (options.has('a', flag)) print(options.has('s') ? value : `${label}:\t${value}`)
  },
)

const yumConfigManager = command(
  { usage: '[REPOSITORY]...', flags: 'add-repo= enable|set-enabled disable|set-disabled', harmless: 'y|assumeyes' },
  async ({ host, fs, options, operands, print }) => {
    const directory = '/etc/yum.repos.d'
    if (!options.has('add-repo', 'enable', 'disable'))
      throw unsupported('yum-config-manager', 'this operation', ['--add-repo', '--enable', '--disable'])
    if (!fs.access(directory, 'w')) throw new Failure('You must be root to change the yum configuration.')
    for (const url of options.all('add-repo')) {
      const id = url.replace(/^\w+:\/\//, '').replace(/\W+/g, '_')
      const path = `${directory}/${url.endsWith('.repo') ? basename(url) : `${id}.repo`}`
      print(`adding repo from: ${url}`)
      const text = url.endsWith('.repo')
        ? await fetchFile(
            host,
            url,
            (reason) => new Failure(`Could not fetch/save url ${url} to file ${path}: ${reason}`),
          )
        : `[${id}]\nname=added from: ${url}\nbaseurl=${url}\nenabled=1\n`
      fs.writeFile(path, text)
      print(`repo saved to ${path}`)
    }
    for (const id of operands) {
      const path = fs
        .tryReaddir(directory)
        .map((name) => `${directory}/${name}`)
        .find((one) => fs.tryRead(one)?.includes(`[${id}]`))
      if (path === undefined) throw new Failure(`No matching repo to modify: ${id}.`)
      const edit = (section: string): string =>
        section.replace(/^enabled *=.*\n?/m, '').replace('\n', `\nenabled=${options.has('enable') ? 1 : 0}\n`)
      const sections = fs.readFile(path).split(/^(?=\[)/m)
      fs.writeFile(path, sections.map((one) => (one.startsWith(`[${id}]`) ? edit(one) : one)).join(''))
    }
  },
)

export const commands: Commands = {
  'add-apt-repository': addAptRepository,
  'apt-key': aptKey,
  gpg,
  lsb_release: lsbRelease,
  'yum-config-manager': yumConfigManager,
  'not-simulated': async ({ calledAs, stdio }) => {
    stdio.error(`${notSupported(basename(calledAs), 'It installs only so that scripts can go on.')}\n`)
    return 1
  },
}
