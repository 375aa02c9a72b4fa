import type { ContainerContext } from '../behavior.ts'

/**
 * Identifies a container's program across restarts and replicas, until its workload's next rollout. Saved runs store the
 * result, so its form must not change.
 */
export function programId({ sandbox: { metadata, labels }, config }: ContainerContext): string {
  // The name of a CronJob's Job ends in its scheduled minute.
  const cronJob = /^(.*)-\d{8}$/.exec(labels['job-name'] ?? '')?.[1]
  const revision = labels['pod-template-hash'] ?? labels['controller-revision-hash'] ?? labels['controller-uid']
  const owner = cronJob ? `${cronJob} ${config.image}` : (revision ?? (metadata.uid || metadata.name))
  return `${metadata.namespace}/${owner}/${config.metadata.name}`
}
