// Where the runtime writes, and the kubelet reads, a container's log.

type PodName = { readonly namespace?: string | undefined; readonly name: string; readonly uid?: string | undefined }

export function containerLogPath(pod: PodName, container: { readonly name: string; readonly attempt: number }): string {
  // Joined, so that a stored path is one string and not a tree of pieces.
  return ['/var/log/pods', `${pod.namespace}_${pod.name}_${pod.uid}`, container.name, `${container.attempt}.log`].join(
    '/',
  )
}
