// The causes that models report. One becomes a problem only in place of a symptom that another detector has found, so a report
// alone never raises an alarm. One whose row is a warning or a note is shown for as long as its container runs.
import type { Pod } from '#workers/apis/core/types.ts'
import type { ContainerCauseReport } from '#workers/cluster/explain/container-causes.ts'
import { absolutePath } from '#workers/os/fs/path.ts'
import type { ReportedCause } from '#workers/simulation/reported-cause.ts'
import { containersOf } from '../apps.ts'
import { because, type CauseName, type Diagnosis } from '../causes/table.ts'
import { type Subject, subjectName } from '../container-subject.ts'
import { describeCommand, type Finding, keyFor, kubectl, shorten } from '../finding.ts'
import { missingDownload } from '../missing-download.ts'
import { statusOf } from '../recent-routes.ts'
import type { Survey } from '../survey.ts'
import { mountAt, volumeSource } from '../volume-source.ts'

/** `object` defaults to the workload that reported the cause. */
type Explanation = Diagnosis & Partial<Finding>
type Reporter = Omit<Subject, 'status'>
type Report = ContainerCauseReport & { readonly reporter: Reporter }

const exits: readonly CauseName[] = ['crash-loop', 'exits', 'job-failed', 'pod-failed']
const waits: readonly CauseName[] = ['stuck-init', 'hook-timeout', 'readiness-probe', 'liveness-probe', 'startup-probe']

/** A database's other volumes, and the data directory of the real PostgreSQL 18 image. */
const intendedMount = /^\/etc\/|\b(backup|dump|archive|conf|cert|script|init|import|export|log|wal|tmp)|postgresql\/18/i

/** Undefined if the objects show that it is no mistake. */
function explain(cause: ReportedCause, reporter: Reporter): Explanation | undefined {
  const { survey, app, pod, container, field } = reporter
  const workload = app.name
  if ('subject' in cause) return because(cause.type, cause)
  switch (cause.type) {
    case 'no-database-password':
      return because(cause.type, { ...cause, workload })
    case 'data-version':
      return { ...because(cause.type, { ...cause, workload }), field: `${app.specField}.${field}.image` }
    case 'old-data-path':
      return {
        ...because(cause.type, { running: '18', ...cause, workload }),
        field: `${app.specField}.${field}.volumeMounts`,
      }
    case 'data-directory-owner':
    case 'lost-and-found':
    case 'read-only-directory':
      return { ...because(cause.type, { ...cause, workload }), field: `${app.specField}.${field}.volumeMounts` }
    case 'guessed-version':
      return { ...because(cause.type, { ...cause, workload }), field: `${app.specField}.${field}.image` }
    case 'cannot-switch-user':
      return {
        ...because(cause.type, { user: 999, ...cause, workload }),
        field: `${app.specField}.${field}.securityContext`,
      }
    case 'cannot-start-workers':
      return { ...because(cause.type, { workload }), field: `${app.specField}.${field}.securityContext` }
    case 'daemonized':
      return {
        ...because(cause.type, { ...cause, container: subjectName(reporter) }),
        field: `${app.specField}.${field}.${container.command ? 'command' : 'args'}`,
      }
    case 'skipped-entrypoint':
      return { ...because(cause.type, { ...cause, workload }), field: `${app.specField}.${field}.command` }
    case 'unchecked-login':
    case 'unchecked-user-switch':
      return because(cause.type, { workload })
    case 'incomplete-init':
      return because(cause.type, { ...cause, workload })
    case 'unchecked-privileges':
      return because(cause.type, { ...cause, workload })
    case 'ignored-init-error':
      return {
        ...because(cause.type, { workload, error: shorten(cause.error.replace(/\n.*/s, '')) }),
        ...missingDownload(survey, pod, container.name),
      }
    case 'skipped-init-statement': {
      const hasError = [...reportsOf(survey)].some(
        (one) => one.reporter.pod === pod && one.cause.type === 'ignored-init-error',
      )
      return hasError
        ? undefined
        : { ...because(cause.type, { ...cause, workload }), ...missingDownload(survey, pod, container.name) }
    }
    case 'empty-host-path': {
      const mount = mountAt(container, cause.directory)
      const { hostPath, isProvisioned } = volumeSource(survey, pod, mount?.name ?? '')
      // Only a request shows that the files have arrived.
      const latest = survey.routes.find(({ server }) => survey.podAt(server) === pod)?.attempts[0]
      if (!mount || !latest || statusOf(latest) !== 403) return undefined
      if (!hostPath || isProvisioned)
        return {
          ...because('empty-volume', { workload, path: mount.mountPath }),
          field: `${app.specField}.${field}.volumeMounts`,
        }
      const path = absolutePath(
        '/',
        `${hostPath}/${mount.subPath ?? ''}/${cause.directory.slice(mount.mountPath.length)}`,
      )
      return {
        ...because(cause.type, { workload, path, node: pod.spec.nodeName ?? '' }),
        field: `${app.specField}.volumes`,
      }
    }
    case 'hidden-file': {
      const index =
        container.volumeMounts?.findIndex(
          ({ mountPath }) => absolutePath('/', mountPath) === absolutePath('/', cause.mountPath),
        ) ?? -1
      if (index < 0) return undefined
      return {
        ...because('hidden-file', { ...cause, container: subjectName(reporter) }),
        field: `${app.specField}.${field}.volumeMounts[${index}].mountPath`,
      }
    }
    // `controlPlaneProblems` reports it, since no symptom shows.
    case 'etcd-rolled-back':
      return undefined
    case 'old-password':
      return because('old-password', { ...cause, workload })
    case 'password-newline':
      return because(cause.type, { workload, user: cause.user, isLogin: cause.client !== undefined })
    case 'data-not-on-volume': {
      const mounts = container.volumeMounts ?? []
      const isClaim = (name: string): boolean =>
        pod.spec.volumes?.some((one) => one.name === name && one.persistentVolumeClaim) === true
      const covered = mounts.find(
        ({ name, mountPath }) =>
          absolutePath('/', mountPath) === cause.coveredPath &&
          (isClaim(name) || volumeSource(survey, pod, name).hostPath),
      )
      const mount =
        covered ??
        mounts.find(({ name, mountPath, readOnly }) => isClaim(name) && !readOnly && !intendedMount.test(mountPath))
      if (!mount) return undefined
      return {
        ...because('data-not-on-volume', {
          ...cause,
          workload,
          mountPath: mount.mountPath,
          isCovered: mount === covered,
        }),
        field: `${app.specField}.${field}.volumeMounts[${mounts.indexOf(mount)}].mountPath`,
      }
    }
    case 'dns-loop': {
      const node = cause.file === '/etc/resolv.conf' && pod.spec.dnsPolicy === 'Default' ? pod.spec.nodeName : undefined
      const diagnosis = because('dns-loop', { ...cause, node })
      const name = pod.spec.volumes?.find(({ configMap }) => configMap)?.configMap?.name
      if (cause.file || !name) return { ...diagnosis, field: `${app.specField}.dnsPolicy` }
      return {
        ...diagnosis,
        object: { kind: 'ConfigMap', namespace: app.namespace, name },
        field: 'data.Corefile',
        command: kubectl(`get configmap ${name} -o yaml`, app.namespace),
      }
    }
  }
}

/** Replaces a symptom with the cause that was reported for it. A failure that rests on a stand-in stays as it is. */
export function withReportedCause(survey: Survey, finding: Finding): Finding {
  if (finding.basis === 'simulation' || ![...exits, ...waits].includes(finding.cause)) return finding
  const pod = finding.pods?.at(-1)
  if (!pod) return finding
  for (const report of reportsOf(survey)) {
    const explanation = accountsFor(report, pod, finding) && explain(report.cause, report.reporter)
    if (explanation && !explanation.isWarning && !explanation.isNote)
      return {
        ...finding,
        symptom: { cause: finding.cause, object: finding.object },
        needs: undefined,
        ...placeOf(report.reporter),
        ...explanation,
      }
  }
  return finding
}

export function reportedWarnings(survey: Survey): Iterable<Finding> {
  return [...currentFindings(survey)].filter(({ isWarning }) => isWarning)
}

/** The note of a command outside of a pod stays, because nothing shows that the user has corrected it. */
export function* reportedNotes(survey: Survey): Iterable<Finding> {
  yield* [...currentFindings(survey)].filter(({ isNote }) => isNote)
  for (const name of survey.context.viewState.reports.keys())
    for (const { pod, cause } of survey.reportOf(name)?.causes ?? [])
      if (pod === '' && 'subject' in cause)
        yield {
          ...because(cause.type, cause),
          object: { kind: 'Machine', namespace: '', name },
          subject: cause.subject,
          evidence: '',
          command: '',
        }
}

function* currentFindings(survey: Survey): Iterable<Finding> {
  for (const { cause, reporter, hasExited } of reportsOf(survey)) {
    const explanation = hasExited || reporter.pod.metadata.deletionTimestamp ? undefined : explain(cause, reporter)
    if (explanation)
      yield { ...placeOf(reporter), evidence: '', command: describeCommand(reporter.pod), ...explanation }
  }
}

function placeOf({ app, field }: Reporter): Pick<Finding, 'object' | 'field'> {
  return { object: keyFor(app.object), field: `${app.specField}.${field}` }
}

function accountsFor({ cause, reporter, container, hasExited, atMs }: Report, pod: Pod, finding: Finding): boolean {
  // Only these end a server with the code 0.
  if (finding.cause === 'exits' && cause.type !== 'daemonized' && cause.type !== 'cannot-start-workers') return false
  const { initContainerStatuses = [], containerStatuses = [], podIP } = pod.status ?? {}
  const status = [...initContainerStatuses, ...containerStatuses].find(({ name, state }) =>
    finding.container ? name === finding.container : state?.terminated?.exitCode,
  )
  if (cause.client === undefined)
    return reporter.pod === pod && container === status?.name && (!hasExited || exits.includes(finding.cause))
  // An earlier run of the client may have failed for another reason.
  const run = status?.state?.terminated ?? status?.lastState?.terminated ?? status?.state?.running
  const { survey } = reporter
  return !hasExited && cause.client === podIP && survey.context.atMs - atMs <= survey.since(run?.startedAt)
}

function* reportsOf(survey: Survey): Iterable<Report> {
  for (const machine of survey.context.viewState.reports.keys())
    for (const report of survey.reportOf(machine)?.causes ?? []) {
      const pod = survey.get<Pod>('Pod', '', report.pod)
      // A pod of the same name may have replaced the one that reported it.
      if (!pod || survey.context.atMs - report.atMs > survey.ageMs(pod)) continue
      const app = survey.appOf(pod)
      const placed = containersOf(pod.spec).find(({ container }) => container.name === report.container)
      if (app && placed) yield { ...report, reporter: { ...placed, survey, app, pod } }
    }
}
