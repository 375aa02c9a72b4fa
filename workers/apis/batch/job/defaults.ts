// Defaults for Jobs. Like pkg/apis/batch/v1/defaults.go and the job strategy.
import type { ObjectMeta } from '#workers/apimachinery/meta-types.ts'
import { fillIn, mapShared, withFields } from '#workers/apimachinery/share.ts'
import { defaultPodTemplate } from '../../core/pod/defaults.ts'
import type { Job, PodFailurePolicy } from '../types.ts'

export const uidLabel = 'batch.kubernetes.io/controller-uid'
export const nameLabel = 'batch.kubernetes.io/job-name'
/** The legacy labels without a prefix. Both forms are set. */
export const oldUidLabel = 'controller-uid'
export const oldNameLabel = 'job-name'

export function defaultJob(job: Job): Job {
  const { spec } = job
  const single = spec.completions === undefined && spec.parallelism === undefined
  const filled = fillIn(spec, {
    ...(single && { completions: 1 }),
    parallelism: 1,
    // With a backoff limit per index, the Job's overall limit defaults to unlimited.
    backoffLimit: spec.backoffLimitPerIndex === undefined ? 6 : 2 ** 31 - 1,
    completionMode: 'NonIndexed',
    suspend: false,
    manualSelector: false,
    podReplacementPolicy: spec.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed',
  })
  const withTemplate = withFields(filled, {
    ...(spec.podFailurePolicy && { podFailurePolicy: defaultFailurePolicy(spec.podFailurePolicy) }),
    ...(spec.template && { template: defaultPodTemplate(spec.template) }),
  })
  return withTemplateLabels(withFields(job, { spec: withTemplate }))
}

function defaultFailurePolicy(policy: PodFailurePolicy): PodFailurePolicy {
  const rules =
    policy.rules &&
    mapShared(policy.rules, (rule) => {
      const { onPodConditions } = rule
      if (!onPodConditions) return rule
      return withFields(rule, {
        onPodConditions: mapShared(onPodConditions, (pattern) =>
          withFields(pattern, { status: pattern.status || 'True' }),
        ),
      })
    })
  return withFields(policy, { ...(rules && { rules }) })
}

/** A Job without labels inherits those of its pod template. */
function withTemplateLabels(job: Job): Job {
  const labels = job.spec.template?.metadata?.labels
  if (Object.keys(job.metadata.labels ?? {}).length > 0 || !labels || Object.keys(labels).length === 0) return job
  return { ...job, metadata: { ...job.metadata, labels } }
}

/** Drops the labels if all are generated, so that errors caused by the Job's name are reported only on the template. */
export function withoutGeneratedLabels({ metadata }: Job): ObjectMeta {
  const generated = [uidLabel, nameLabel, oldUidLabel, oldNameLabel]
  const isOwn = (label: string) => !generated.includes(label)
  return Object.keys(metadata.labels ?? {}).some(isOwn) ? metadata : { ...metadata, labels: {} }
}

/** Without `manualSelector`, a Job selects its pods by its UID. Like generateSelector. */
export function withGeneratedSelector(job: Job): Job {
  if (job.spec.manualSelector) return job
  const { name, uid = '' } = job.metadata
  const generated = { [uidLabel]: uid, [oldUidLabel]: uid, [nameLabel]: name, [oldNameLabel]: name }
  const { template, selector } = job.spec
  // Keep the user's labels. Validation reports any conflict.
  const labels = { ...generated, ...template.metadata?.labels }
  // Inherited labels share the template's map upstream, so generated labels appear in both.
  const isShared = job.metadata.labels !== undefined && job.metadata.labels === template.metadata?.labels
  return withTemplateLabels({
    ...(isShared ? { ...job, metadata: { ...job.metadata, labels } } : job),
    spec: {
      ...job.spec,
      selector: { ...selector, matchLabels: { [uidLabel]: uid, ...selector?.matchLabels } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  })
}
