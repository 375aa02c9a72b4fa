// Reads the present from a live run, without changing it.
import { fnv32a } from '../../apimachinery/fnv.ts'
import { isObject, listAt, parseJson, stringAt } from '../../apimachinery/json-value.ts'
import { readYamlDocuments } from '../../apimachinery/yaml-reader.ts'
import type { Machine } from '../../simulation/machine.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { isClusterDescription } from '../../well-known/cluster-description.ts'
import { catalogFiles } from '../../well-known/database-catalogs.ts'
import { readDiskFile } from '../files/read-disk-file.ts'
import { userFileSystem } from '../files/user-file-system.ts'
import { findProblems, findWarnings } from '../problems/find-problems.ts'
import type { Projector } from '../projection/projector.ts'
import type { Run } from '../saved/run.ts'
import { maskProblem } from '../views/secret-mask.ts'
import { ViewContext } from '../views/view-context.ts'
import { addOnUrls } from './add-ons.ts'
import { omissionsOf } from './omissions.ts'
import { type MachinePresent, named, type Present, type SharedFile } from './present.ts'

const describedImages = '/var/lib/registry/'
/** Daemons write these anew in every cluster. */
const managed =
  /^\/(run|tmp|proc|sys|dev|opt\/(local-path-provisioner|cni)|etc\/(cni|kubernetes\/(pki|[\w-]+\.conf))|var\/(log|cache|run|lib\/(?!kubelet)[^/]+|lib\/kubelet\/(?!config\.yaml|kubeadm-flags)[^/]+))$|\/\.(kube|cache|\w+_history)$/

export async function collectPresent(run: Run, projector: Projector, names: readonly string[]): Promise<Present> {
  const { cluster, laptop, recorder, nowMs } = run
  const { simulation } = cluster
  const { secrets } = laptop.effects.requests
  const objects = [...projector.live.values()].map(({ object }) => object).filter(({ kind }) => kind !== 'Event')
  const context = new ViewContext(projector, nowMs, projector.history.at(nowMs))
  const files = names.flatMap((name) => fileOf(simulation, name))
  const traffic = (laptop.traffic?.snapshot() ?? [])
    .filter(({ fault }) => fault.perSecond > 0)
    .map(({ fault, sinceMs }) =>
      sinceMs === undefined ? fault : { ...fault, elapsedMs: Math.round(run.nowMs - sinceMs) },
    )
  const description = readYamlDocuments(context.viewState.clusterDescription?.text ?? '').documents.findLast(
    ({ value }) => isObject(value) && isClusterDescription(value),
  )
  const isNode = ({ name }: Machine): boolean =>
    !/^(laptop|registry|cloud)$/.test(cluster.machines.get(name)?.role ?? '')
  const problems = findProblems(context)
  const reported = JSON.stringify([...problems, ...findWarnings(context)]).match(/[a-z][a-z\d.-]*[a-z\d]/g)
  return {
    seed: simulation.seed,
    topology: { ...cluster.topology, machines: [...cluster.machines.values()] },
    objects,
    addOnUrls: await addOnUrls(recorder.inputs, objects),
    images: imagesOf(simulation),
    clusterDescription: description?.value,
    machines: simulation.machines.map((machine) => machineOf(machine, isNode(machine))),
    faults: [...run.linkFaults, ...traffic],
    files,
    namespace: namespaceOf(simulation),
    secrets: secrets.list(projector.live),
    samples: recorder.inputs.flatMap((input) => (input.type === 'save' && input.isExample ? input.text : [])),
    reportedWords: [...new Set(reported)],
    problems: problems.map((problem) => maskProblem(problem, secrets.mask(projector.live))),
    ageMs: nowMs - (recorder.inputs[0]?.atMs ?? 0),
    omissions: [
      ...omissionsOf(run, objects),
      ...named(
        'unreadable-files',
        names.filter((name) => !files.some((file) => file.name === name)),
      ),
    ],
  }
}

function fileOf(simulation: Simulation, name: string): SharedFile[] {
  const { text } = readDiskFile(simulation, { name })
  const mode = userFileSystem(simulation, undefined)?.tryLocate(name)?.inode?.mode ?? 0
  return text === undefined ? [] : [{ name, text, isExecutable: (mode & 0o100) !== 0 }]
}

function imagesOf(simulation: Simulation): Present['images'] {
  const disk = simulation.machine('registry')?.disk
  return (disk?.changes((path) => !`${path}/`.startsWith(describedImages) && !describedImages.startsWith(path)) ?? [])
    .filter(({ path }) => path.startsWith(describedImages) && path.includes(':'))
    .flatMap(({ path }) => {
      const labels = parseJson(disk?.readText(path) ?? '')
      const name = path.slice(describedImages.length).replace(/:$/, '')
      return isObject(labels) ? { name, labels: labels as Record<string, string> } : []
    })
}

function machineOf({ name, on, init, disk }: Machine, hasFiles: boolean): MachinePresent {
  const entries = hasFiles ? disk.changes((path) => managed.test(path)) : []
  const files = entries.flatMap((entry) => {
    // A database's accounts differ by their placeholders. A command that has changed them is reported by itself.
    const isCatalog = Object.values(catalogFiles).some((file) => entry.path.endsWith(`/${file}`))
    if (entry.type === 'directory' || isCatalog) return []
    const content = entry.type === 'deleted' ? [] : [entry.mode, entry.data]
    return [[entry.path, fnv32a(JSON.stringify(content))] as const]
  })
  return { name, on, units: (on && init?.snapshot()) || {}, files: Object.fromEntries(files) }
}

function namespaceOf(simulation: Simulation): string {
  const config = readYamlDocuments(readDiskFile(simulation, { name: '.kube/config' }).text ?? '').documents[0]?.value
  const current = listAt(config, 'contexts').find(
    (one) => stringAt(one, 'name') === stringAt(config, 'current-context'),
  )
  return stringAt(current, 'context', 'namespace') || 'default'
}
