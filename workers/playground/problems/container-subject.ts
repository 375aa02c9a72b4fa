// One container of one pod, as the detectors of containers and probes examine it.
import type { ContainerStatus, Pod } from '../../apis/core/types.ts'
import type { Basis, Problem } from '../../contract/problems.ts'
import type { App, PlacedContainer } from './apps.ts'
import type { Diagnosis } from './causes/table.ts'
import type { ContainerName } from './causes/wording.ts'
import { failureBasis } from './failure-basis.ts'
import type { Finding } from './finding.ts'
import type { Survey } from './survey.ts'

export type Subject = PlacedContainer & {
  readonly survey: Survey
  readonly app: App
  readonly pod: Pod
  readonly status: ContainerStatus
}

/** `field` is relative to the container. `podField`, which takes precedence, is relative to the pod's spec. */
export type ContainerCause = Diagnosis &
  Pick<Finding, 'evidence'> &
  Partial<Finding> & { readonly podField?: string | undefined }

export function subjectName({ app, pod, container, isInit }: Omit<Subject, 'survey' | 'status'>): ContainerName {
  return {
    workload: app.name,
    name: container.name,
    role: isInit ? 'init' : pod.spec.containers.length > 1 ? 'one-of-several' : 'only',
  }
}

/** The parameters that the causes of a failing program share. */
export function failureOfSubject(
  subject: Subject,
  evidence: string,
): { container: ContainerName; basis: Basis; needs?: Problem['needs'] } {
  return { container: subjectName(subject), ...failureBasis(subject.survey, subject.pod, subject.container, evidence) }
}

/** Relative to the pod's spec. */
export function nonRootField({ container, field }: PlacedContainer): string {
  return `${container.securityContext?.runAsNonRoot ? `${field}.` : ''}securityContext.runAsNonRoot`
}
