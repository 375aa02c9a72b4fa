// A kubelet without --kubeconfig has no API server and runs only static pods. Like standaloneMode in cmd/kubelet/app.
import { at } from '../../apimachinery/json-value.ts'
import { readYamlDocuments } from '../../apimachinery/yaml-reader.ts'
import type { ClientConfig } from '../../client-go/kubeconfig.ts'
import { klog } from '../../component-base/klog.ts'
import { failConfig } from '../../component-base/run.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'

/** Returns the configuration of a client that reaches nothing. */
export function enterStandaloneMode(host: Host, flags: Flags): ClientConfig {
  klog(host, 'I', 'server.go:706', 'Standalone mode, no API client', {})
  // Both webhooks are on by default in a configuration file, and off without one.
  if (flags.has('config')) {
    const file = readYamlDocuments(host.disk.readText(flags.string('config')) ?? '').documents[0]?.value
    const needsClient = (what: string) =>
      failConfig(`failed to run Kubelet: no client provided, cannot use webhook ${what}`)
    if (at(file, 'authentication', 'webhook', 'enabled') !== false) needsClient('authentication')
    if (at(file, 'authorization', 'mode') !== 'AlwaysAllow') needsClient('authorization')
  }
  klog(host, 'I', 'kubelet.go:490', 'Kubelet is running in standalone mode, will skip API server sync', {})
  return { server: '127.0.0.1:0', identity: {} }
}
