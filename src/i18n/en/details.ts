export const details = {
  inTime: (time: string) => `in ${time}`,
  seconds: (n: number) => `${n} s`,
  more: (n: number) => `and ${n} more`,

  // A Deployment.
  share: (written: string, of: number, exact: string) => `${written} of ${of} is ${exact}`,
  roundedUp: 'rounded up',
  roundedDown: 'rounded down',
  raised: 'both round to 0, so one pod may be unavailable',

  // What comes next.
  next: 'Next action',
  done: 'None: the rollout is complete.',
  doneHeld: 'None: all pods at or above the partition are updated.',
  paused: 'None: the rollout is paused. Scaling still works, but template changes wait.',
  scale: (name: string, from: number, to: number) => `Scales ${name} from ${from} to ${to}.`,
  create: (names: string) => `Creates ${names}.`,
  delete: (names: string) => `Deletes ${names}.`,
  tight: (most: number, least: number) =>
    `The rollout is at its maximum of ${most} pods and its minimum of ${least} available. Waiting for:`,
  untilAvailable: 'Waiting for these pods to become available:',
  untilCreated: 'Waiting for new pods to be created.',
  untilGone: 'Waiting for these pods to terminate:',
  byHand: 'With OnDelete, an old pod is replaced only when you delete it.',
  availableIn: (time: string) => `ready; available in ${time}`,
  deadline: (time: string, left: string) => `The progress deadline is ${time} (in ${left}).`,
  deadlinePassed: (seconds: number) =>
    `No progress for ${seconds} s (ProgressDeadlineExceeded). The controller keeps retrying.`,

  // StatefulSets and DaemonSets.
  ordered: 'OrderedReady: each pod waits for the previous one. Updates start at the highest ordinal.',
  atOnce: 'Parallel: pods do not wait for each other.',
  daemons: 'One pod on each eligible node.',
  mayMiss: (n: number) => `up to ${n} unavailable`,
  mayDouble: (n: number) => `up to ${n} extra`,
  partition: (n: number) => `Partition ${n}: pods with a lower ordinal keep the old template.`,
  held: (n: number) => (n === 1 ? '1 pod still has the old template.' : `${n} pods still have the old template.`),

  // A Service.
  externalName: 'An ExternalName Service is a DNS alias. It has no endpoints or rules.',
  slices: (ready: number, notReady: number) =>
    notReady === 0 ? `${ready} ready` : `${ready} ready, ${notReady} not ready`,
  noSlices: 'There is no EndpointSlice yet.',
  rules: 'Rules on the nodes',
  everyNode: 'the same on every node',
  headless: 'A headless Service has no cluster IP or rules. DNS returns the pods’ addresses.',
  rulesHint: 'In iptables-save format. Rules that only mark packets are omitted.',

  // A node.
  grace: (grace: number, look: number) =>
    `It becomes NotReady after more than ${grace} s without a heartbeat. The controller checks every ${look} s, so it may take up to ${2 * look} s more.`,
  taints: 'Taints',
  noTaints: 'None. An unreachable node gets unreachable:NoSchedule and unreachable:NoExecute.',
  heldBack: (silent: number, nodes: number) =>
    `${silent} of ${nodes} nodes are NotReady. The controller suspects a network failure and has suspended evictions.`,
  fates: 'Pods on this node',
  leavesAfter: (seconds: number) =>
    seconds === 0 ? 'evicted as soon as the node is tainted' : `evicted ${seconds} s after the taint`,
  leavesAt: (time: string) => `evicted at ${time}`,
  leavesNow: 'being evicted',
  leaving: 'Terminating until its kubelet confirms',
  stays: {
    daemon: 'not evicted: DaemonSet pods tolerate the taint indefinitely',
    static: 'not evicted: the kubelet manages static pods',
    tolerates: 'not evicted: tolerates the taint indefinitely',
  },
  noPods: 'No pods.',
}
