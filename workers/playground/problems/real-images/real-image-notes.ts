// A stand-in does what its pod expects. These notes say where the manifest shows that the real image would not.
import type { Service } from '#workers/apis/core/types.ts'
import { factsOf, missingVariables } from '#workers/well-known/image-facts.ts'
import { because } from '../causes/table.ts'
import { subjectName } from '../container-subject.ts'
import type { Finding } from '../finding.ts'
import {
  type Defined,
  definedContainers,
  type Remark,
  remarksOn,
  variablesOf,
  wordsOf,
} from '../settings/containers-of-apps.ts'
import type { Survey } from '../survey.ts'
import { mountAt, volumeSource } from '../volume-source.ts'
import { loginNotes } from './database-logins.ts'
import { diskRootNotes } from './disk-root.ts'
import { guessedContainers } from './guessed-containers.ts'
import { listeningNotes, sharedPortNotes } from './listening.ts'
import { memoryNotes, runtimeMemoryNotes } from './memory.ts'

/** Where images usually keep their program. */
const programDirectory =
  /^\/(app|code|src|usr\/src\/app|opt\/app|home\/node\/app|etc|opt|usr|usr\/local|usr\/local\/bin|bin|lib)\/?$/

export function* realImageNotes(survey: Survey): Iterable<Finding> {
  yield* remarksOn(guessedContainers(survey), [
    settingNotes,
    listeningNotes,
    sharedPortNotes,
    volumeNotes,
    memoryNotes,
    loginNotes,
  ])
  yield* remarksOn(definedContainers(survey), [runtimeMemoryNotes, diskRootNotes])
}

export function lifetimeProblems(survey: Survey): Iterable<Finding> {
  return remarksOn(guessedContainers(survey), [endlessServer])
}

function* endlessServer(defined: Defined): Iterable<Remark> {
  const { app, container, isInit } = defined
  const image = container.image ?? ''
  if (wordsOf(defined).length > 0) return
  const mustEnd = isInit ? !container.restartPolicy : app.object.kind?.endsWith('Job')
  const { initContainerStatuses = [], containerStatuses = [] } = defined.pod.status ?? {}
  const isRunning = [...initContainerStatuses, ...containerStatuses].some(
    ({ name, state }) => name === container.name && state?.running,
  )
  if (factsOf(image).ports && mustEnd && isRunning)
    yield { ...because('image-lifetime', { workload: app.name, image }), field: 'image', pods: [defined.pod] }
}

function* settingNotes(defined: Defined): Iterable<Remark> {
  const { command, args = [], image = '' } = defined.container
  const variables = variablesOf(defined)
  // A stand-in that has exited has failed as its real image does.
  if (defined.pod.status?.containerStatuses?.some(({ restartCount, state }) => restartCount > 0 || state?.terminated))
    return
  if (command || args.some((word, index) => index === 0 && !word.startsWith('-')) || !variables) return
  const names = [...variables].flatMap(([name, value]) => (value === '' ? [] : name))
  const { failsBeside: service = '' } = factsOf(image)
  const variable = `${service.toUpperCase().replaceAll('-', '_')}_PORT`
  const { survey, app } = defined
  const link = app.spec.enableServiceLinks !== false && survey.get<Service>('Service', app.namespace, service)
  if (link && link.spec.clusterIP !== 'None' && !variables.has(variable))
    yield { ...because('service-link', { image, service, variable }), field: 'env' }
  const missing = missingVariables(image, names)
  if (missing.length > 0) yield { ...because('required-variable', { image, variables: missing }), field: 'env' }
}

function* volumeNotes(defined: Defined): Iterable<Remark> {
  const { survey, app, pod, container } = defined
  const { image = '', volumeMounts = [], workingDir } = container
  const isPrepared = (volume: string): boolean =>
    app.spec.initContainers?.some((one) => one.volumeMounts?.some(({ name }) => name === volume)) === true
  for (const [index, { name, mountPath: path }] of volumeMounts.entries()) {
    // A command that names the directory, or starts in it, is meant to run what the volume holds.
    const isMeant = path === workingDir || wordsOf(defined).some((word) => word.includes(path))
    if (programDirectory.test(path) && !isPrepared(name) && !isMeant)
      yield {
        ...because('covered-directory', { container: subjectName(defined), path }),
        field: `volumeMounts[${index}].mountPath`,
      }
  }
  const [path, imageUser] = factsOf(image).data ?? []
  const mount = path && (mountAt(container, path) ?? volumeMounts.find(({ mountPath }) => mountPath.startsWith(path)))
  const user = container.securityContext?.runAsUser ?? app.spec.securityContext?.runAsUser ?? imageUser
  if (!mount || !user || isPrepared(mount.name)) return
  const { hostPath, isProvisioned } = volumeSource(survey, pod, mount.name)
  if (hostPath && !isProvisioned)
    yield {
      ...because('volume-owner', { image, user, path: hostPath }),
      field: `volumeMounts[${volumeMounts.indexOf(mount)}]`,
    }
}
