import { notSupported } from '../../apimachinery/not-supported.ts'
import type { Host } from '../../simulation/host.ts'

/** These are simulated, and are missing only until their repository is added. */
const fromOtherRepository = /^(kube(adm|ctl|let|rnetes-cni)|cri-tools|containerd|docker-|helm$)/

/** Records a package that no simulated repository has. */
export function reportMissingPackage(host: Host, name: string): void {
  if (!fromOtherRepository.test(name))
    host.trace.unsupported(`the package ${name}`, notSupported(`the package ${name}`))
}
