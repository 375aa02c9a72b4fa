// The shell on a machine of the cluster.
import { layOutCertificates } from '../kubeadm/certificates.ts'
import { bash } from '../shell/main.ts'
import type { Program } from '../simulation/host.ts'

export const machineShell: Program = async (host) => {
  layOutCertificates(host)
  return bash(host)
}
