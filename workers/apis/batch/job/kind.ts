import { humanDuration } from '#workers/apimachinery/duration.ts'
import type { DeleteOptions } from '#workers/apimachinery/meta-types.ts'
import { nameIsDnsSubdomain } from '#workers/apimachinery/name-validation.ts'
import { ageColumn, nameColumn } from '../../columns.ts'
import { podNameWarnings, podTemplateWarnings } from '../../core/pod/warnings.ts'
import { defineImplementation } from '../../lazy-kind.ts'
import { validateObjectMeta } from '../../object-meta-validation.ts'
import { keepSpec, startGeneration, updateSpec } from '../../strategy.ts'
import { containerColumns, selectorColumn } from '../../workload-columns.ts'
import type { Job } from '../types.ts'
import { defaultJob, withGeneratedSelector, withoutGeneratedLabels } from './defaults.ts'
import { batchJobTypes } from './types-table.ts'
import { validateJob, validateJobStatusUpdate, validateJobUpdate } from './validation.ts'

export const implementation = defineImplementation<Job>({
  types: batchJobTypes,
  defaults: defaultJob,
  strategy: {
    // For compatibility, deleting a Job orphans its pods by default.
    orphansDependents: true,
    prepareForCreate: (job) => withGeneratedSelector(startGeneration(job, {})),
    prepareForUpdate: updateSpec,
    validate: (job) => [
      ...validateObjectMeta(withoutGeneratedLabels(job), true, nameIsDnsSubdomain),
      ...validateJob(job),
    ],
    validateUpdate: validateJobUpdate,
    warnings: ({ metadata, spec }, old) => [
      ...(old ? [] : podNameWarnings(metadata.name)),
      ...podTemplateWarnings(spec.template, old?.spec.template),
    ],
    deletionWarnings,
  },
  status: { strategy: { prepareForUpdate: keepSpec, validate: () => [], validateUpdate: validateJobStatusUpdate } },
  columns: [
    nameColumn,
    { name: 'Status', type: 'string', cell: statusOf },
    { name: 'Completions', type: 'string', cell: completionsOf },
    { name: 'Duration', type: 'string', cell: durationOf },
    ageColumn,
    ...containerColumns<Job>(({ spec }) => spec.template),
    selectorColumn<Job>(({ spec }) => spec.selector),
  ],
  selectableFields: ({ status }) => ({ 'status.successful': String(status?.succeeded ?? 0) }),
})

/** Warns that a deletion without a propagation policy orphans the pods. Like Delete in upstream's Job storage. */
function deletionWarnings({ propagationPolicy, orphanDependents }: DeleteOptions): string[] {
  if (propagationPolicy !== undefined || orphanDependents !== undefined) return []
  const advice =
    'set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning'
  return [`child pods are preserved by default when jobs are deleted; ${advice}`]
}

const statuses = [
  ['Complete', 'Complete'],
  ['Failed', 'Failed'],
  ['', 'Terminating'],
  ['Suspended', 'Suspended'],
  ['FailureTarget', 'FailureTarget'],
  ['SuccessCriteriaMet', 'SuccessCriteriaMet'],
] as const

function statusOf({ metadata, status }: Job): string {
  const holds = (type: string) =>
    type === ''
      ? Boolean(metadata.deletionTimestamp)
      : status?.conditions?.some((condition) => condition.type === type && condition.status === 'True')
  return statuses.find(([type]) => holds(type))?.[1] ?? 'Running'
}

function completionsOf({ spec, status }: Job): string {
  const succeeded = status?.succeeded ?? 0
  if (spec.completions !== undefined) return `${succeeded}/${spec.completions}`
  const parallelism = spec.parallelism ?? 0
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`
}

function durationOf({ status }: Job, nowMs: number): string {
  if (!status?.startTime) return ''
  const endMs = status.completionTime ? Date.parse(status.completionTime) : nowMs
  return humanDuration(endMs - Date.parse(status.startTime))
}
