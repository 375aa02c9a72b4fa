// kubeadm version.
import { printYaml } from '../../apimachinery/yaml-printer.ts'
import type { Commands, Invocation } from './command.ts'
import { fail } from './kubeadm-error.ts'
import { kubeadmRelease, minorOf } from './release-defaults.ts'

export const versionCommands: Commands = { version: { flags: 'o|output', run: printVersion } }

function printVersion({ host, flags }: Invocation): void {
  const gitVersion = kubeadmRelease(host)
  const clientVersion = {
    major: '1',
    minor: `${minorOf(gitVersion)}`,
    gitVersion,
    compiler: 'gc',
    platform: 'linux/amd64',
  }
  const fields = Object.entries(clientVersion).map(
    ([key, value]) => `${key[0]?.toUpperCase()}${key.slice(1)}:"${value}"`,
  )
  const texts = new Map([
    ['', `kubeadm version: &version.Info{${fields.join(', ')}}`],
    ['short', gitVersion],
    ['json', JSON.stringify({ clientVersion }, null, 2)],
    ['yaml', printYaml({ clientVersion })],
  ])
  const format = flags.string('output')
  host.stdio.stdout(`${texts.get(format) ?? fail(`invalid output format: ${format}`)}\n`)
}
