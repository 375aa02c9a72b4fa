// The problems query: the root causes of what does not work at the time shown. It is the product's only diagnosis.
//
// A problem is a cause and not a symptom. Detectors therefore run from the deepest cause to the most visible symptom, and each
// finding claims the pods that it explains, so that a later detector does not report them again. Like a view's query, it reads
// only the projection and the trace before it. What is merely starting is no problem: each detector waits for evidence.

import type { KubeObject } from '../../apimachinery/object.ts'
import type { Problem } from '../../contract/problems.ts'
import { groupBy } from '../../lib/group-by.ts'
import type { ViewContext } from '../views/view-context.ts'
import { accessProblems } from './detectors/access.ts'
import { addressProblems } from './detectors/addresses.ts'
import { assumedCallNotes } from './detectors/assumed-calls.ts'
import { autoscalerProblems, autoscalerWarnings } from './detectors/autoscalers.ts'
import { backupProblems } from './detectors/backups.ts'
import { claimProblems } from './detectors/claims.ts'
import { connectionProblems } from './detectors/connections.ts'
import { containerProblems, waitingProblems } from './detectors/containers.ts'
import { controlPlaneProblems } from './detectors/control-plane.ts'
import { creationProblems } from './detectors/creation.ts'
import { privateImageNotes, webhookTrustProblems } from './detectors/credential-notes.ts'
import { dataLockProblems } from './detectors/data-locks.ts'
import { defaultClassWarnings } from './detectors/default-class.ts'
import { deletionProblems } from './detectors/deletions.ts'
import { dnsProblems } from './detectors/dns.ts'
import { duplicateProblems, duplicateWarnings } from './detectors/duplicates.ts'
import { entryProblems, tlsHostWarnings } from './detectors/entries.ts'
import { failedPodProblems } from './detectors/failed-pods.ts'
import { hookProblems } from './detectors/hooks.ts'
import { minikubePolicyWarnings, nonRootNotes, retiredImageNotes } from './detectors/leniencies.ts'
import { cgroupDriverNotes } from './detectors/node-notes.ts'
import { nodeProblems } from './detectors/nodes.ts'
import { portMappingProblems, rewriteWarnings } from './detectors/outside-requests.ts'
import { policyProblems, policyWarnings, unenforcedPolicies } from './detectors/policies.ts'
import { referenceProblems } from './detectors/references.ts'
import { blockedEvictions, localPolicyDrops } from './detectors/refusals.ts'
import { rejectionProblems } from './detectors/rejections.ts'
import { reportedNotes, reportedWarnings, withReportedCause } from './detectors/reported.ts'
import { schedulingProblems } from './detectors/scheduling.ts'
import { separatorProblems } from './detectors/separators.ts'
import { serviceProblems } from './detectors/services.ts'
import { staticPodProblems } from './detectors/static-pods.ts'
import { suspicions } from './detectors/suspicions.ts'
import { templateProblems } from './detectors/templates.ts'
import { unexplainedWarnings } from './detectors/unexplained.ts'
import { appsOf, effectsOf } from './effects.ts'
import { explainError } from './explain-error.ts'
import { type Finding, keyText, shorten } from './finding.ts'
import { withGapBasis } from './gap-basis.ts'
import { withLoadBasis } from './load-basis.ts'
import { sourceOf } from './manifest-lines.ts'
import { lifetimeProblems, realImageNotes } from './real-images/real-image-notes.ts'
import { settingWarnings } from './settings/setting-warnings.ts'
import { Survey } from './survey.ts'

type Pass = { readonly survey: Survey; readonly findings: readonly Finding[]; readonly notes: readonly Finding[] }
type Detector = (survey: Survey) => Iterable<Finding>

const detectors: readonly Detector[] = [
  separatorProblems,
  duplicateProblems,
  rejectionProblems,
  staticPodProblems,
  controlPlaneProblems,
  nodeProblems,
  deletionProblems,
  claimProblems,
  referenceProblems,
  creationProblems,
  schedulingProblems,
  accessProblems,
  dataLockProblems,
  backupProblems,
  lifetimeProblems,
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
  portMappingProblems,
  templateProblems,
  hookProblems,
  webhookTrustProblems,
]

const warningDetectors: readonly Detector[] = [
  duplicateWarnings,
  settingWarnings,
  suspicions,
  policyWarnings,
  unenforcedPolicies,
  minikubePolicyWarnings,
  defaultClassWarnings,
  autoscalerWarnings,
  reportedWarnings,
  rewriteWarnings,
  tlsHostWarnings,
  blockedEvictions,
  localPolicyDrops,
]

const noteDetectors: readonly Detector[] = [
  assumedCallNotes,
  realImageNotes,
  reportedNotes,
  retiredImageNotes,
  nonRootNotes,
  privateImageNotes,
  cgroupDriverNotes,
]

/** A view asks for problems, warnings and notes, which share one pass. */
const passes = new WeakMap<ViewContext, Pass>()

export function findProblems(context: ViewContext): readonly Problem[] {
  const { survey, findings } = runDetectors(context)
  return merge(
    survey,
    findings.filter(({ isWarning }) => !isWarning),
  )
}

/** Likely mistakes that applications which work have too. They fail no check, and are no obstacle in a lesson. */
export function findWarnings(context: ViewContext): readonly Problem[] {
  const { survey, findings } = passes.get(context) ?? runDetectors(context)
  const problemIds = new Set(findings.filter(({ isWarning }) => !isWarning).map(idOf))
  const all = [...findings, ...warningDetectors.flatMap((detect) => [...detect(survey)])]
  return merge(
    survey,
    [...all, ...[...unexplainedWarnings(survey, all)].map((one) => withLoadBasis(survey, one))].filter(
      (finding) => finding.isWarning && !problemIds.has(idOf(finding)),
    ),
  )
}

/** What works here, but would not on a real cluster. Notes fail nothing. */
export function findNotes(context: ViewContext): readonly Problem[] {
  const { survey, notes } = passes.get(context) ?? runDetectors(context)
  return merge(survey, [...notes, ...noteDetectors.flatMap((detect) => [...detect(survey)])])
}

/** The problem that accounts for this very pod, or that keeps a workload from having its pods. */
export function problemOfWait(context: ViewContext, object: KubeObject): Problem | undefined {
  const { survey, findings } = runDetectors(context)
  const finding = findings.find(
    ({ isWarning, pods = [], apps = [] }) =>
      !isWarning &&
      (pods.some((pod) => pod === object) || (pods.length === 0 && apps.some((app) => app.object === object))),
  )
  return finding && toProblem(survey, idOf(finding), [finding])
}

function runDetectors(context: ViewContext): Pass {
  const survey = new Survey(context)
  const findings: Finding[] = []
  const notes: Finding[] = []
  for (const detect of detectors)
    for (const finding of detect(survey)) {
      if (finding.isNote) {
        notes.push(finding)
        continue
      }
      findings.push(
        withReportedCause(survey, withLoadBasis(survey, withGapBasis(survey, explainError(survey, finding)))),
      )
      for (const pod of finding.pods ?? []) survey.explained.add(pod)
      for (const app of appsOf(survey, finding)) survey.troubled.add(app)
    }
  passes.set(context, { survey, findings, notes })
  return { survey, findings, notes }
}

function idOf({ cause, subject, missing, object }: Finding): string {
  return `${cause} ${subject ?? keyText(missing ?? object)}`
}

/** A finding that shows the manifest to be at fault speaks for the others with its ID. */
function merge(survey: Survey, findings: readonly Finding[]): Problem[] {
  return [...groupBy(findings, idOf)].flatMap(([id, same]) => {
    const ofManifest = same.filter(({ basis }) => basis === 'manifest')
    // Of the workloads that share a cause, one whose pods it affects gets the mark.
    const first = ofManifest.find(({ pods }) => pods?.length) ?? ofManifest[0] ?? same[0]

    return first ? toProblem(survey, id, [first, ...same.filter((one) => one !== first)]) : []
  })
}

function toProblem(survey: Survey, id: string, findings: readonly [Finding, ...Finding[]]): Problem {
  const {
    cause,
    symptom,
    basis,
    object,
    missing,
    needs,
    title,
    advice,
    evidence,
    command,
    standIn,
    field = '',
  } = findings[0]
  const source = findings[0].source ?? sourceOf(survey.context, object, field)
  return {
    id,
    cause,
    ...(symptom && { symptom }),
    basis,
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
