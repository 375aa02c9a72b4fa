// kind creates clusters in containers, which the simulation cannot do. It says what to use instead.
import type { Program } from '../../simulation/host.ts'

export const kind: Program = async ({ args, stdio }) => {
  stdio.stderr(`"${['kind', ...args].join(' ')}" is not supported in this simulation: you already have a cluster.
  kind create cluster       Skip this step. "kubectl get nodes" shows the cluster.
  kind load docker-image    Use "minikube image load IMAGE".
  docker exec NODE bash     Use "ssh NODE".
  kubeadmConfigPatches      Edit the files in /etc/kubernetes/manifests on the control plane node.
  extraPortMappings         Not needed: the laptop reaches every node's address.
`)
  return 1
}
