// The cluster builder.
import { problemMessages } from '../../../recording/machine-rules.ts'

export const builder = {
  title: 'Cluster builder',
  close: 'Close',
  mode: 'What to change',
  modes: { current: 'This cluster', fresh: 'New cluster' },
  import: {
    title: 'Import as a new cluster',
    summary: (workers: string, copied: string, skipped: string) =>
      `Worker nodes: ${workers}. Objects to copy: ${copied}. Left out, because the new cluster makes its own: ${skipped}.`,
    differences:
      'Nodes keep their capacity, labels and taints, but not their reserved resources. Pods are scheduled again and volumes start empty. Include the ConfigMaps and Secrets that pods need.',
    privacy:
      'Nothing leaves this tab, but saved runs and links will contain the objects. The current run stays in your saved runs.',
    start: 'Start the copy',
    failed: (cause: string) => `This file cannot be imported: ${cause}`,
  },
  intro: {
    current: 'Changes take effect at once and are part of the run, so you can undo, save and share them.',
    fresh: 'Choose a preset and adjust its machines. The current run stays in your saved runs.',
  },
  preset: 'Preset',
  version: 'Kubernetes version',
  start: 'Start cluster',
  machines: 'Machines',
  filter: 'Filter by name',
  hidden: (count: number) => `${count} more. Filter by name to see them.`,
  add: 'Add machine',
  edit: (name: string) => `Edit ${name}`,
  remove: (name: string) => `Remove ${name}`,
  confirmRemoval: 'Its disk and its Node object are deleted. Pods that have a controller start again on other nodes.',
  removeNow: 'Remove',
  cancel: 'Cancel',
  save: 'Save',
  roles: { 'control-plane': 'Control plane', worker: 'Worker', etcd: 'etcd', 'load-balancer': 'Load balancer' },
  systems: { preset: 'Worker node, already joined', debian: 'Bare Debian 13', 'centos-7': 'Bare CentOS 7' },
  runtimes: { containerd: 'containerd', docker: 'Docker with cri-dockerd' },
  fields: {
    name: 'Name',
    address: 'IP address',
    system: 'System',
    cpus: 'CPUs',
    memory: 'Memory (MiB)',
    zone: 'Zone',
    runtime: 'Container runtime',
    labels: 'Labels',
    taints: 'Taints',
  },
  hints: {
    bare: 'Nothing of Kubernetes is installed. Log in with ssh, install a runtime and kubeadm, then run kubeadm join.',
    size: 'The scheduler places pods by the CPU and memory that a node has left.',
    resize: 'Changing the size reboots the machine.',
    zone: 'Sets the label topology.kubernetes.io/zone, which spreads pods across failure domains.',
    runtime: 'The kubelet starts containers through it.',
    reinstall: 'Changing the runtime reinstalls the machine and erases its disk.',
    labels: 'Separate with commas. Pods select nodes by label, with nodeSelector or node affinity.',
    taints: 'Separate with commas. A taint keeps away pods that do not tolerate it.',
  },
  done: {
    add: (name: string) => `Added ${name}.`,
    update: (name: string) => `Changed ${name}.`,
    remove: (name: string) => `Removed ${name}.`,
  },
  nodeNotUpdated: (error: string) => `The machine was changed, but its Node object was not: ${error}`,
  problems: problemMessages,
}
