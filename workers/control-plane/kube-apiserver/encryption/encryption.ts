// Encryption at rest, from --encryption-provider-config.
import { klog } from '#workers/component-base/klog.ts'
import { ConfigError, withErrorPrefix } from '#workers/component-base/run.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import type { Host } from '#workers/simulation/host.ts'
import { readConfigFile } from '../options/config-file.ts'
import { parseEncryptionConfig, type TransformerFor } from './encryption-config.ts'

export type Encryption = {
  readonly transformerFor: TransformerFor
  onReload(handler: () => void): void
}

/** Like EncryptionConfigFileChangePollDuration. */
const reloadMs = 60_000

export function loadEncryption(host: Host, flags: Flags): Encryption {
  const path = flags.string('encryption-provider-config')
  const load = () =>
    withErrorPrefix(`error while parsing encryption provider configuration file "${path}"`, () =>
      parseEncryptionConfig(readConfigFile(host, path)),
    )
  let current = load()
  let text = host.fs.tryRead(path)
  klog(host, 'W', 'config.go:210', 'Encryption at rest is simulated. It is not real cryptography and protects nothing.')
  return {
    transformerFor: (resource) => current(resource),
    onReload(handler) {
      if (!flags.bool('encryption-provider-config-automatic-reload')) return
      host.clock.every(reloadMs, () => {
        if (host.fs.tryRead(path) === text) return
        text = host.fs.tryRead(path)
        try {
          current = load()
          handler()
        } catch (error) {
          if (!(error instanceof ConfigError)) throw error
          klog(host, 'E', 'controller.go:180', `error processing encryption config file: ${error.message}`)
        }
      })
    },
  }
}
