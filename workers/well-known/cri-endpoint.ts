export const containerdEndpoint = 'unix:///run/containerd/containerd.sock'

/** The network address of a CRI endpoint. The scheme is optional, and /var/run is a link to /run. */
export function criAddress(endpoint: string): string {
  return `unix:${endpoint.replace(/^unix:(\/\/)?/, '').replace(/^\/var\/run\//, '/run/')}`
}
