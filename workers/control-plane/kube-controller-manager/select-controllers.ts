import { klog } from '../../component-base/klog.ts'
import { failConfig } from '../../component-base/run.ts'
import type { Host } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import type { NamedController } from './controller-context.ts'

/** Upstream names that differ from ours by more than hyphens and the `-controller` suffix. */
const aliases = new Map([
  ['attachdetach', 'persistentvolumeattachdetach'],
  ['certificatesigningrequestapproving', 'csrapproving'],
  ['certificatesigningrequestcleaner', 'csrcleaner'],
  ['certificatesigningrequestsigning', 'csrsigning'],
  ['endpoints', 'endpoint'],
  ['horizontalpodautoscaling', 'horizontalpodautoscaler'],
  ['persistentvolumeclaimprotection', 'pvcprotection'],
  ['persistentvolumeprotection', 'pvprotection'],
  ['podgarbagecollector', 'podgc'],
  ['rootcacertificatepublisher', 'rootcacertpublisher'],
])

const notSimulated = `cloudnodelifecycle legacyserviceaccounttokencleaner noderoute
  route selinuxwarning service servicecidr servicelb ttl`.split(/\s+/)

/**
 * Applies --controllers: `*` for all, `name` to enable one, `-name` to disable one. Unlike upstream, `*` includes bootstrapsigner
 * and tokencleaner, because the manifests in runs saved by 0.3.0 do not name them.
 */
export function selectControllers(
  host: Host,
  all: readonly NamedController[],
  selectors: readonly string[],
): readonly NamedController[] {
  for (const selector of selectors) {
    if (selector === '*' || all.some(({ name }) => keyOf(name) === keyOf(selector))) continue
    const name = selector.replace(/^-/, '')
    if (!notSimulated.includes(keyOf(name))) failConfig(`"${name}" is not in the list of known controllers`)
    if (!selector.startsWith('-'))
      reportNoEffect(host, `Controller "${name}"`, (text) => klog(host, 'W', 'controllermanager.go:733', text))
  }
  return all.filter(({ name }) => {
    const selector = selectors.find((one) => keyOf(one) === keyOf(name))
    const isEnabled = selector === undefined ? selectors.includes('*') : !selector.startsWith('-')
    if (!isEnabled)
      klog(host, 'I', 'controllermanager.go:744', 'Warning: controller is disabled', {
        controller: `${name}-controller`,
      })
    return isEnabled
  })
}

function keyOf(name: string): string {
  const key = name.replace(/-controller$|-/g, '')
  return aliases.get(key) ?? key
}
