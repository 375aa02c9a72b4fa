// The one report on an application, from the findings of the problems query and the descriptions that were applied.

import type { KubeObject } from '../../apimachinery/object.ts'
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import type { Problem } from '../../contract/problems.ts'
import type { Report, ReportWarning } from '../../contract/report.ts'
import { registeredPathOf } from '../../protocols/registry.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { readImageDescription } from '../../well-known/image-description.ts'
import { installPhases } from '../../well-known/install-hooks.ts'
import { isInfrastructureNamespace } from '../infrastructure-namespaces.ts'
import { type App, appsByUid, containersOf } from '../problems/apps.ts'
import { code } from '../problems/causes/wording.ts'
import { findNotes, findWarnings } from '../problems/find-problems.ts'
import { keyFor, keyText } from '../problems/finding.ts'
import { sourceOf } from '../problems/manifest-lines.ts'
import { Survey } from '../problems/survey.ts'
import { standInLabel } from '../stand-in-label.ts'
import { standInWarnings } from '../stand-in-warnings.ts'
import type { ViewContext } from '../views/view-context.ts'
import { descriptionPaths, imageCoverage, workloadCoverage } from './coverage.ts'
import { appliedDescriptions, type DescribedCluster, describedCluster } from './described-cluster.ts'
import { gapFindings } from './gap-findings.ts'
import { lacksPools } from './node-pools.ts'
import { type Acceptable, accepts, sortFindings } from './sort-findings.ts'

type Scope = {
  /** '' stands for every namespace but those of the cluster and its add-ons. */
  readonly namespace: string
  /** Objects that belong to the application in whichever namespace they are, by `keyText`. */
  readonly installed?: Pick<ReadonlySet<string>, 'has'>
  /** As `--stand-ins`. */
  readonly assumes?: boolean
  /** What the installation has found, and the cluster does not show. */
  readonly warnings?: readonly Problem[]
}

export function buildReport(
  context: ViewContext,
  simulation: Simulation,
  findings: readonly Problem[],
  scope: Scope,
): Report {
  const all = [...new Set(appsByUid(context).values())]
  const apps = all.filter(({ object }) => isInScope(object, scope))
  const described = describedCluster(context)
  const needsNodes = lacksPools(context, described?.value.nodePools)
  const guesses = standInWarnings(context, apps)
  const gaps = gapFindings(context, apps).filter(({ id }) => !findings.some((one) => one.id === id))
  const isOpen = (one: Acceptable): boolean => !described?.value.accept?.some((entry) => accepts(entry, one))
  const suspected = [...findWarnings(context), ...(scope.warnings ?? [])].filter(
    ({ object }) => scope.namespace === '' || object.namespace === scope.namespace,
  )
  // A note on an add-on or on the cluster concerns every namespace.
  const notes = findNotes(context).filter(
    ({ object: { namespace } }) =>
      scope.namespace === '' || ['', scope.namespace].includes(namespace) || isInfrastructureNamespace(namespace),
  )
  return {
    ...sortFindings([...excuseHooks(findings, apps, scope), ...gaps], {
      described,
      needsNodes,
      assumes: scope.assumes ?? false,
    }),
    warnings: [
      ...suspected.filter(isOpen).map(toWarning),
      ...guesses.filter(isOpen),
      ...(scope.installed ? unfinishedJobs(context, apps) : []),
      // A description may come first, as in a lesson.
      ...(apps.length > 0 ? unusedImages(context, all) : []),
      ...(described && scope.namespace === ''
        ? unusedAcceptances(described, [...findings, ...gaps, ...suspected, ...guesses, ...notes])
        : []),
    ],
    notes: notes.filter(isOpen),
    coverage: {
      files: [...context.viewState.manifests.keys()].filter((file) => file !== 'STDIN'),
      workloads: workloadCoverage(apps),
      images: imageCoverage(apps, simulation),
    },
    ...(described && { description: { file: described.file, needsNodes } }),
  }
}

/** A Job that is still running has no finding that would explain why it is not ready. */
function unfinishedJobs(context: ViewContext, apps: readonly App[]): ReportWarning[] {
  return apps.flatMap(({ object, name, pods }) => {
    const pod = object.kind === 'Job' && pods.find(isPodReady)
    if (!pod) return []
    const isStandIn = new Survey(context).processesOf(pod).some((one) => one.isStandIn)
    const source = sourceOf(context, keyFor(object), '')
    const text = {
      en: `The Job ${code(name)} is still running.${isStandIn ? ' A stand-in replaces its image, so it may complete on a real cluster.' : ''}`,
      ko: `${code(name)} 잡이 아직 실행 중입니다.${isStandIn ? ' 실제 이미지를 실행한 것이 아니므로 실제 클러스터에서는 완료될 수 있습니다.' : ''}`,
    }
    return { image: '', text, ...(source && { source }) }
  })
}

function toWarning({ title, advice, source, cause, object }: Problem): ReportWarning {
  const text = advice ? { en: `${title.en} ${advice.en}`, ko: `${title.ko} ${advice.ko}` } : title
  return { image: '', text, cause, object, ...(source && { source }) }
}

function isInScope(object: KubeObject, scope: Scope): boolean {
  const { namespace = '', labels, deletionTimestamp } = object.metadata
  if (deletionTimestamp || labels?.[standInLabel]) return false
  if (scope.namespace !== '') return namespace === scope.namespace
  return !isInfrastructureNamespace(namespace) || scope.installed?.has(keyText(keyFor(object))) === true
}

/** kubectl starts a chart's tests together with the application, which Helm never does. */
function excuseHooks(findings: readonly Problem[], apps: readonly App[], { installed }: Scope): readonly Problem[] {
  const hooks = apps
    .filter(
      ({ object }) =>
        installPhases(object).includes('never') &&
        object.metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'],
    )
    .map(({ object }) => keyText(keyFor(object)))
    .filter((key) => !installed?.has(key))
  const advice = { en: 'This hook is not part of an install.', ko: '이 훅은 설치할 때 실행되지 않습니다.' }
  return findings.map((one) => (hooks.includes(keyText(one.object)) ? { ...one, basis: 'simulation', advice } : one))
}

/** One typo in a description's name would turn off every check that rests on it. */
function unusedImages(context: ViewContext, apps: readonly App[]): ReportWarning[] {
  const descriptions = appliedDescriptions(context)
  if (descriptions.length === 0) return []
  const used = new Set(
    apps.flatMap(({ spec }) => containersOf(spec).flatMap(({ container }) => descriptionPaths(container.image ?? ''))),
  )
  const text = {
    en: 'This image is described, but no workload uses it.',
    ko: '이 이미지의 설명이 있지만 사용하는 워크로드가 없습니다.',
  }
  return descriptions.flatMap(({ file, value, lineOf }) =>
    readImageDescription(value).images.flatMap(({ name }, index) =>
      used.has(registeredPathOf(name) ?? '')
        ? []
        : { image: name, text, source: { file, line: lineOf(`images[${index}].name`) } },
    ),
  )
}

function unusedAcceptances(
  { file, value, lineOf }: DescribedCluster,
  findings: readonly Acceptable[],
): ReportWarning[] {
  return (value.accept ?? []).flatMap((acceptance, index) => {
    if (findings.some((finding) => accepts(acceptance, finding))) return []
    const entry = code(`${acceptance.cause} ${acceptance.object ?? ''}`.trim())
    const text = {
      en: `${entry} is accepted, but there is no such finding.`,
      ko: `${entry} 항목을 허용했지만 해당하는 문제가 없습니다.`,
    }
    return { image: '', text, source: { file, line: lineOf(`accept[${index}]`) } }
  })
}
