// kubeadm upgrade.
import type { Commands } from '../command.ts'
import { applyUpgrade } from './apply.ts'
import { upgradeKubeletConfig, upgradeNode } from './node.ts'
import { planUpgrade } from './plan.ts'
import { UpgradeRun } from './upgrade-run.ts'

const flags =
  'certificate-renewal:bool=true dry-run:bool etcd-upgrade:bool=true ignore-preflight-errors:list kubeconfig'
const planOptions = 'allow-experimental-upgrades:bool allow-release-candidate-upgrades:bool config print-config:bool'

export const upgradeCommands: Commands = {
  'upgrade apply': {
    flags: `${flags} f|force:bool y|yes:bool`,
    unsupported: `${planOptions} patches skip-phases`,
    argCount: [0, 1],
    run: async (call) => applyUpgrade(await UpgradeRun.open(call), call.args[0] ?? ''),
  },
  'upgrade node': {
    flags,
    unsupported: 'config patches skip-phases',
    run: async (call) => upgradeNode(await UpgradeRun.open(call)),
  },
  'upgrade node phase kubelet-config': {
    flags: 'dry-run:bool kubeconfig',
    unsupported: 'config patches',
    run: async (call) => upgradeKubeletConfig(await UpgradeRun.open(call)),
  },
  'upgrade plan': {
    flags: 'ignore-preflight-errors:list kubeconfig',
    unsupported: `${planOptions} etcd-upgrade:bool=true o|output=text`,
    argCount: [0, 1],
    run: async (call) => planUpgrade(await UpgradeRun.open(call), call.args[0]),
  },
}
