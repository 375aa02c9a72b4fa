// kind creates clusters in containers, which the simulation cannot do. It says what to use instead.
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { Program } from '../../simulation/host.ts'

export const kind: Program = async ({ args, stdio }) => {
  stdio.error(`${notSupported(`"${['kind', ...args].join(' ')}"`)}: you already have a cluster.
  kind create cluster       Skip this step. "kubectl get nodes" shows the cluster.
  kind load docker-image    Use "minikube image load IMAGE".
  docker exec NODE bash     Use "ssh NODE".
  kubeadmConfigPatches      Edit the files in /etc/kubernetes/manifests on the control plane node.
  extraPortMappings         Not needed: the laptop reaches every node's address.
`)
  return 1
}
