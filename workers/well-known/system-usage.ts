/** What the OS, containerd and the kubelet use on every node. */
export const systemCpuMillis = 38
export const systemBytes = 310 * 2 ** 20
