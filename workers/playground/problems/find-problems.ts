// The problems query: the root causes of what does not work at the time shown. It is the product's only diagnosis.
//
// A problem is a cause and not a symptom. Detectors therefore run from the deepest cause to the most visible symptom, and each
// finding claims the pods that it explains, so that a later detector does not report them again. Like a view's query, it reads
// only the projection and the trace before it. What is merely starting is no problem: each detector waits for evidence.
import type { Problem } from '../../contract/problems.ts'
import type { ViewContext } from '../views/view-context.ts'
import { accessProblems } from './detectors/access.ts'
import { addressProblems } from './detectors/addresses.ts'
import { autoscalerProblems } from './detectors/autoscalers.ts'
import { claimProblems } from './detectors/claims.ts'
import { connectionProblems } from './detectors/connections.ts'
import { containerProblems, waitingProblems } from './detectors/containers.ts'
import { controlPlaneProblems } from './detectors/control-plane.ts'
import { creationProblems } from './detectors/creation.ts'
import { dnsProblems } from './detectors/dns.ts'
import { entryProblems } from './detectors/entries.ts'
import { failedPodProblems } from './detectors/failed-pods.ts'
import { nodeProblems } from './detectors/nodes.ts'
import { policyProblems } from './detectors/policies.ts'
import { referenceProblems } from './detectors/references.ts'
import { rejectionProblems } from './detectors/rejections.ts'
import { schedulingProblems } from './detectors/scheduling.ts'
import { separatorProblems } from './detectors/separators.ts'
import { serviceProblems } from './detectors/services.ts'
import { appsOf, effectsOf } from './effects.ts'
import { type Finding, keyText, shorten } from './finding.ts'
import { sourceOf } from './manifest-lines.ts'
import { Survey } from './survey.ts'

const detectors: readonly ((survey: Survey) => Iterable<Finding>)[] = [
  separatorProblems,
  rejectionProblems,
  controlPlaneProblems,
  nodeProblems,
  claimProblems,
  referenceProblems,
  creationProblems,
  schedulingProblems,
  accessProblems,
  containerProblems,
  failedPodProblems,
  serviceProblems,
  entryProblems,
  autoscalerProblems,
  policyProblems,
  addressProblems,
  dnsProblems,
  waitingProblems,
  connectionProblems,
]

export function findProblems(context: ViewContext): readonly Problem[] {
  const survey = new Survey(context)
  const byId = new Map<string, [Finding, ...Finding[]]>()
  for (const detect of detectors)
    for (const finding of detect(survey)) {
      const id = `${finding.cause} ${finding.subject ?? keyText(finding.missing ?? finding.object)}`
      const same = byId.get(id)
      if (same) same.push(finding)
      else byId.set(id, [finding])
      for (const pod of finding.pods ?? []) survey.explained.add(pod)
      for (const app of appsOf(survey, finding)) survey.troubled.add(app)
    }
  return [...byId].map(([id, findings]) => toProblem(survey, id, findings))
}

function toProblem(survey: Survey, id: string, findings: readonly [Finding, ...Finding[]]): Problem {
  const { cause, object, missing, needs, title, advice, evidence, command, standIn, field = '' } = findings[0]
  const source = findings[0].source ?? sourceOf(survey.context, object, field)
  return {
    id,
    cause,
    basis: (missing || needs || standIn) && !(cause === 'missing-object' && advice) ? 'cluster' : 'manifest',
    object,
    ...(missing && { missing }),
    ...(needs && { needs }),
    title,
    ...(advice && { advice }),
    effects: effectsOf(survey, findings),
    evidence: shorten(evidence),
    ...(source && { source }),
    command,
    ...(standIn && { standIn }),
  }
}
