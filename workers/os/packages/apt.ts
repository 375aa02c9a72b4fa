// apt, apt-get, apt-cache and apt-mark. Signatures are not checked.

import { outsideNotice } from '../../protocols/internet.ts'
import { type Commands, choose, command, Failure, type Invocation, unsupported } from '../admin/command.ts'
import { matchesWildcard } from '../admin/format.ts'
import { dirname } from '../fs/path.ts'
import { removeAll, unpackAndConfigure } from './dpkg.ts'
import { fetchFile } from './fetch-file.ts'
import { Installer } from './installer.ts'
import { installableNames, reportMissingPackage } from './missing-package.ts'
import { aptListPath, type InstalledPackage, type Package } from './package.ts'
import { fileNameOf } from './package-file.ts'
import { packagesAt } from './repositories.ts'
import { readAptSources } from './sources.ts'

/** Those that scripts pass to keep apt from asking or giving up. */
const harmlessSetting =
  /^(Dpkg::(Options::=--force-conf(def|old)$|Use-Pty|Lock::Timeout)|Acquire::(Retries|ForceIPv4|Check-Valid-Until))/i

type Verb = (invocation: Invocation, installer: Installer) => unknown

const error = (message: string): Failure => new Failure(`E: ${message}`, 100)

function lock({ fs, options }: Invocation, installer: Installer): void {
  if (installer.isWritable || options.has('s')) return
  const reason = fs.root.mount.readOnly ? '30: Read-only file system' : '13: Permission denied'
  throw error(
    `Could not open lock file /var/lib/dpkg/lock-frontend - open (${reason})\nE: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), are you root?`,
  )
}

function begin(invocation: Invocation, installer: Installer): void {
  lock(invocation, installer)
  if (!invocation.options.has('q'))
    invocation.print(
      'Reading package lists... Done',
      'Building dependency tree... Done',
      'Reading state information... Done',
    )
}

function resolve({ fs, host }: Invocation, installer: Installer, word: string): Package {
  const [name = '', version] = word.split('=')
  const found = installer.candidate(name, version)
  if (found) return found
  if (installer.candidate(name)) throw error(`Version '${version}' for '${name}' was not found`)
  const isUpdated = readAptSources(fs).every(({ url }) => fs.access(aptListPath(url)))
  if (isUpdated) reportMissingPackage(host, name)
  const hint = isUpdated ? "'apt list' shows the packages in this simulation." : "Run 'apt-get update' first."
  throw error(`Unable to locate package ${name}\nN: ${hint}`)
}

async function commit(
  invocation: Invocation,
  installer: Installer,
  wanted: readonly Package[],
  removed: readonly InstalledPackage[],
  purge = false,
): Promise<unknown> {
  const { options, operands, print } = invocation
  const plan = installer.withDependencies(wanted)
  const section = (title: string, packages: readonly InstalledPackage[]): number => {
    if (packages.length > 0 && options.all('q').length < 2)
      print(
        `The following ${title}:`,
        `  ${packages
          .map(({ name }) => name)
          .sort()
          .join(' ')}`,
      )
    return packages.length
  }
  section('packages will be REMOVED', removed)
  const added = section(
    'NEW packages will be installed',
    plan.filter(({ name }) => !installer.find(name)),
  )
  const held = section(
    'held packages will be changed',
    [...plan, ...removed].filter(({ name }) => installer.find(name)?.isHeld),
  )
  const upgraded = section(
    'packages will be upgraded',
    plan.filter((one) => (installer.direction(one) ?? 0) > 0),
  )
  const downgraded = section(
    'packages will be DOWNGRADED',
    plan.filter((one) => (installer.direction(one) ?? 0) < 0),
  )
  const reinstalled = plan.length - added - upgraded - downgraded
  const left = installer.upgrades.filter(({ name }) => ![...plan, ...removed].some((one) => one.name === name)).length
  const rare = `${reinstalled ? `${reinstalled} reinstalled, ` : ''}${downgraded ? `${downgraded} downgraded, ` : ''}`
  if (options.all('q').length < 2)
    print(
      `${upgraded} upgraded, ${added} newly installed, ${rare}${removed.length} to remove and ${left} not upgraded.`,
    )
  const assumesYes = options.has('y') || options.all('q').length > 1
  if (assumesYes && downgraded && !options.has('allow-downgrades'))
    throw error('Packages were downgraded and -y was used without --allow-downgrades.')
  if (assumesYes && held && !options.has('allow-change-held-packages'))
    throw error('Held packages were changed and -y was used without --allow-change-held-packages.')
  if (options.has('s')) {
    const before = (name: string) => installer.find(name)?.version.replace(/.+/, ' [$&]') ?? ''
    return print(
      ...removed.map(({ name }) => `${purge ? 'Purg' : 'Remv'} ${name}${before(name)}`),
      ...plan.map(({ name, version }) => `Inst ${name}${before(name)} (${version} [amd64])`),
      ...plan.map(({ name, version }) => `Conf ${name} (${version} [amd64])`),
    )
  }
  const asks = removed.length + held + downgraded > 0 || plan.length > operands.length
  if (asks && !assumesYes && !(await installer.confirm('Do you want to continue? [Y/n] ', /^[y\n]/i)))
    throw new Failure('Abort.')
  await installer.fetch(plan, (url, reason) => error(`Failed to fetch ${url}  ${reason}`))
  removeAll(invocation, installer, removed, purge)
  return unpackAndConfigure(invocation, installer, plan)
}

const update: Verb = async (invocation, installer) => {
  const { host, fs, options, warn } = invocation
  if (options.has('s')) throw error("Command line option 's' is not understood in combination with the other options.")
  lock(invocation, installer)
  const print = (line: string) => options.all('q').length < 2 && invocation.print(line)
  for (const [at, { url, suite, keyring }] of readAptSources(fs).entries()) {
    const path = aptListPath(url)
    const report = (status: string) => print(`${status}:${at + 1} ${url} ${suite} InRelease`)
    const index = `${url}${suite && `/dists/${suite}`}/InRelease`
    try {
      if (!packagesAt(url, 'deb')) {
        host.trace.gap({ kind: 'command', feature: url, message: outsideNotice(url) })
        throw error(`The repository '${url} ${suite} Release' does not have a Release file.\nN: ${outsideNotice(url)}`)
      }
      // A network failure is only a warning: apt goes on with the lists that it has.
      await fetchFile(host, index, (reason) => new Failure(`W: Failed to fetch ${index}  ${reason}`, 0))
      if (keyring && !fs.tryRead(keyring)) {
        const source = `${url} ${suite} InRelease`
        throw new Failure(
          `W: GPG error: ${source}: The following signatures couldn't be verified because the public key is not available: NO_PUBKEY\nE: The repository '${source}' is not signed.`,
          100,
        )
      }
      report(fs.access(path) ? 'Hit' : 'Get')
      fs.mkdir(dirname(path), { recursive: true })
      fs.writeFile(path, '')
    } catch (failure) {
      if (!(failure instanceof Failure)) throw failure
      report('Err')
      warn(failure.message, failure.exitCode)
    }
  }
  print('Reading package lists... Done')
}

const install =
  (again: boolean): Verb =>
  async (invocation, installer) => {
    const { options, operands, print } = invocation
    begin(invocation, installer)
    const isFile = (word: string) => /^\.{0,2}\/.*\.deb$/.test(word)
    const local = await installer.readArchives(operands.filter(isFile))
    const wanted = installableNames(
      invocation.host,
      installer,
      operands.filter((word) => !isFile(word)),
    ).flatMap((word) => {
      const current = installer.find(word.replace(/=.*/, ''))
      const reinstalls = again || options.has('reinstall')
      const found =
        current?.name === word && !installer.candidate(word) && !reinstalls
          ? undefined
          : resolve(invocation, installer, word)
      if (!current && options.has('only-upgrade'))
        print(`Skipping ${word}, it is not installed and only upgrades are requested.`)
      else if (found && (found.version !== current?.version || reinstalls)) return [found]
      else print(`${current?.name} is already the newest version (${current?.version}).`)
      return []
    })
    return commit(invocation, installer, [...local, ...wanted], [])
  }

const remove =
  (purge: boolean): Verb =>
  (invocation, installer) => {
    begin(invocation, installer)
    const names = invocation.operands.flatMap((word) => {
      const matching = installer.installed.filter(({ name }) =>
        matchesWildcard(installer.find(word)?.name ?? word, name),
      )
      if (matching.length === 0)
        invocation.print(`Package '${resolve(invocation, installer, word).name}' is not installed, so not removed`)
      return matching.map(({ name }) => name)
    })
    return commit(invocation, installer, [], installer.withDependents(names), purge || invocation.options.has('purge'))
  }

const upgrade: Verb = (invocation, installer) => {
  begin(invocation, installer)
  const named = invocation.operands.map((word) => resolve(invocation, installer, word))
  const others = installer.upgrades.filter(({ name }) => !named.some((one) => one.name === name))
  const kept = others.filter(({ name }) => installer.find(name)?.isHeld)
  if (kept.length > 0)
    invocation.print('The following packages have been kept back:', `  ${kept.map(({ name }) => name).join(' ')}`)
  return commit(
    invocation,
    installer,
    [...named.filter((one) => installer.direction(one) !== 0), ...others.filter((one) => !kept.includes(one))],
    [],
  )
}

const download: Verb = async (invocation, installer) => {
  const packages = invocation.operands.map((word) => resolve(invocation, installer, word))
  if (invocation.options.has('s')) return
  await installer.fetch(packages, (url, reason) => error(`Failed to fetch ${url}  ${reason}`))
  for (const one of packages) installer.writeArchive(fileNameOf(one, 'deb'), one)
}

/** Runs a query for each operand, with its available versions. */
function query(
  lines: (
    name: string,
    versions: Installer['available'],
    installed: string | undefined,
    invocation: Invocation,
  ) => string[],
): Verb {
  return (invocation, installer) => {
    for (const name of invocation.operands) {
      const versions = installer.available.filter((one) => one.name === name)
      if (versions.length === 0 && !installer.find(name)) invocation.warn(`N: Unable to locate package ${name}`, 100)
      else invocation.print(...lines(name, versions, installer.find(name)?.version, invocation))
    }
  }
}

const queries: Readonly<Record<string, Verb>> = {
  madison: query((name, versions) =>
    versions.map((one) => `${name.padStart(10)} | ${one.version} | ${one.repository}  Packages`),
  ),
  policy: query((name, versions, installed) => [
    `${name}:\n  Installed: ${installed ?? '(none)'}\n  Candidate: ${versions[0]?.version ?? installed}\n  Version table:`,
    ...versions.map(
      (one) =>
        ` ${one.version === installed ? '***' : '   '} ${one.version} 500\n        500 ${one.repository}  Packages`,
    ),
  ]),
  show: query((name, versions, _, invocation) =>
    versions
      .slice(0, invocation.name === 'apt' && !invocation.options.has('a') ? 1 : undefined)
      .map(
        (one) => `Package: ${name}\nVersion: ${one.version}\nArchitecture: amd64\nDescription: ${one.description}\n`,
      ),
  ),
  search: ({ operands, print }, { available }) => {
    const lines = [...new Set(available.map(({ name, description }) => `${name} - ${description}`))]
    print(...lines.filter((line) => operands.every((word) => line.toLowerCase().includes(word.toLowerCase()))))
  },
}

const list: Verb = ({ options, operands, print }, installer) => {
  const newest = installer.available.filter((one) => options.has('a') || installer.candidate(one.name) === one)
  const local = installer.installed.filter(({ name }) => !installer.candidate(name))
  const packages = options.has('installed')
    ? installer.installed
    : options.has('upgradable')
      ? installer.upgrades
      : [...newest, ...local]
  print('Listing... Done')
  for (const { name, version } of packages.toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name))) {
    const current = installer.find(name)?.version
    const note =
      current === version
        ? ' [installed]'
        : current && installer.candidate(name)?.version === version
          ? ` [upgradable from: ${current}]`
          : ''
    if (operands.length === 0 || operands.some((pattern) => matchesWildcard(pattern, name)))
      print(`${name}/stable ${version} amd64${note}`)
  }
}

const mark =
  (isHeld: boolean): Verb =>
  (invocation, installer) => {
    lock(invocation, installer)
    if (invocation.operands.length === 0) throw error('No packages found')
    for (const name of invocation.operands) {
      const current = installer.find(name)
      if (!current) throw error(`Package '${resolve(invocation, installer, name).name}' is not installed`)
      installer.record(current.name, { ...current, isHeld })
      if (current.isHeld === isHeld) invocation.print(`${name} was already ${isHeld ? 'set' : 'not'} on hold.`)
      else invocation.print(isHeld ? `${name} set on hold.` : `Canceled hold on ${name}.`)
    }
  }

const changes: Readonly<Record<string, Verb>> = {
  update,
  install: install(false),
  reinstall: install(true),
  remove: remove(false),
  purge: remove(true),
  // Every package counts as manually installed.
  autoremove: remove(false),
  upgrade,
  'dist-upgrade': upgrade,
  'full-upgrade': upgrade,
  download,
  clean: ({ fs }) => fs.removeAll('/var/cache/apt/archives'),
}

function frontEnd(verbs: Readonly<Record<string, Verb>>, flags = '', harmless = ''): Commands[string] {
  return command(
    { usage: `{ ${Object.keys(verbs).join(' | ')} } [PACKAGE[=VERSION]]...`, flags, harmless },
    (invocation) => {
      const {
        fs,
        name,
        operands: [verb = '', ...operands],
      } = invocation
      for (const setting of flags ? invocation.options.all('o') : [])
        if (!harmlessSetting.test(setting)) throw unsupported(name, `the setting '${setting}'`)
      const urls = [...new Set(readAptSources(fs).map(({ url }) => url))].filter((url) => fs.access(aptListPath(url)))
      const installer = new Installer(
        invocation,
        'deb',
        urls.flatMap((url) => packagesAt(url, 'deb') ?? []),
      )
      return choose(name, verbs, verb)({ ...invocation, operands }, installer)
    },
  )
}

const flags =
  'y|yes|assume-yes q|quiet s|simulate|dry-run|just-print|no-act|recon allow-change-held-packages allow-downgrades reinstall only-upgrade purge o|option='
const harmless =
  'no-install-recommends no-install-suggests f|fix-broken m|fix-missing allow-unauthenticated allow-releaseinfo-change auto-remove'

export const commands: Commands = {
  apt: frontEnd({ ...changes, ...queries, list }, `${flags} a|all-versions installed upgradable`, harmless),
  'apt-get': frontEnd(changes, flags, harmless),
  'apt-cache': frontEnd(queries),
  'apt-mark': frontEnd({
    hold: mark(true),
    unhold: mark(false),
    showhold: ({ print }, { installed }) => print(...installed.filter(({ isHeld }) => isHeld).map(({ name }) => name)),
  }),
}
