// Flags that several commands share.
import { flagTable } from '../../lib/flags/flag-table.ts'
import type { FlagTable } from '../../lib/flags/pflag.ts'

export function unsupported(entries: string): FlagTable {
  return flagTable(entries, { unsupported: true })
}

export const globalFlags: FlagTable = {
  ...flagTable(`h|help:bool debug:bool n|namespace kubeconfig kube-context kube-apiserver kube-token kube-as-user
    kube-as-group:array kube-ca-file kube-insecure-skip-tls-verify:bool repository-config repository-cache`),
  ...unsupported('burst-limit:int=100 qps:float=0 color=auto content-cache kube-tls-server-name registry-config'),
}

export const outputFlag = flagTable('o|output=table')

export const valuesFlags = flagTable(
  'f|values:list set:array set-string:array set-file:array set-json:array set-literal:array skip-schema-validation:bool',
)

/** Downloads are never verified, so --insecure-skip-tls-verify always holds. */
export const repositoryFlags: FlagTable = {
  ...flagTable('insecure-skip-tls-verify:bool'),
  ...unsupported('ca-file cert-file key-file username password pass-credentials:bool'),
}

export const chartFlags: FlagTable = {
  ...flagTable('version repo devel:bool'),
  ...repositoryFlags,
  ...unsupported('verify:bool keyring plain-http:bool'),
}

export const waitFlags: FlagTable = {
  ...flagTable('timeout:duration=5m0s no-hooks:bool'),
  wait: { type: 'string', bare: 'watcher' },
}

/** Of install, upgrade and rollback. */
export const applyFlags: FlagTable = {
  ...waitFlags,
  ...flagTable('wait-for-jobs:bool force-conflicts:bool force-replace:bool'),
  'dry-run': { type: 'string', bare: 'unset', value: 'none' },
  force: { type: 'bool', deprecated: 'use --force-replace instead' },
}

/** Of install, upgrade and template. */
export const releaseFlags: FlagTable = {
  ...applyFlags,
  ...chartFlags,
  ...valuesFlags,
  ...flagTable(`create-namespace:bool dependency-update:bool description disable-openapi-validation:bool hide-notes:bool
    hide-secret:bool l|labels:map render-subchart-notes:bool rollback-on-failure:bool skip-crds:bool take-ownership:bool`),
  atomic: { type: 'bool', deprecated: 'use --rollback-on-failure instead' },
  ...unsupported('enable-dns:bool post-renderer post-renderer-args'),
}
