// One container of one pod, as the detectors of containers and probes examine it.
import type { ContainerStatus, Pod } from '../../apis/core/types.ts'
import type { Sentence } from '../../contract/problems.ts'
import type { App, PlacedContainer } from './apps.ts'
import { code, type Finding, sentence } from './finding.ts'
import type { Survey } from './survey.ts'

export type Subject = PlacedContainer & {
  readonly survey: Survey
  readonly app: App
  readonly pod: Pod
  readonly status: ContainerStatus
}

/** `field` is relative to the container. */
export type ContainerCause = Pick<Finding, 'cause' | 'title' | 'evidence'> & Partial<Finding>

/** Names the container only if the pod has several. The Korean always ends in 컨테이너. */
export function subjectName({ app, pod, container, isInit }: Subject): Sentence {
  const [owner, name] = [code(app.name), code(container.name)]
  if (isInit) return sentence(`the init container ${name} of ${owner}`, `${owner}의 ${name} 초기화 컨테이너`)
  if (pod.spec.containers.length > 1)
    return sentence(`the container ${name} of ${owner}`, `${owner}의 ${name} 컨테이너`)
  return sentence(owner, `${owner} 컨테이너`)
}
