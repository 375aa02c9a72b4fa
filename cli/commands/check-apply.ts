// How `wheelhouse check` installs an application, with or without stand-ins for what the user's own cluster has.
import type { Cluster, Problem } from '../../workers/sdk/api.ts'
import type { Manifest } from './manifest-run.ts'

type Failure = Manifest & { readonly message: string }

/** The longest that a missing object takes to become a problem. */
const detectionMs = 95_000
/** One stand-in can uncover the next: a namespace, then a claim in it, then its class. */
const maxRounds = 5

/** `namespace` must be a valid name. It is created, and takes the documents that name none. */
export async function applyManifests(
  cluster: Cluster,
  manifests: readonly Manifest[],
  namespace: string,
): Promise<Failure[]> {
  const use = 'kubectl config set-context --current --namespace'
  if (namespace !== 'default')
    await cluster.exec(`kubectl create namespace ${namespace} --save-config; ${use} ${namespace}`)
  const failures: Failure[] = []
  for (const manifest of manifests)
    await apply(cluster, manifest).catch(({ message }: Error) => failures.push({ ...manifest, message }))
  // The commands of stand-ins and rehearsals assume the default namespace.
  if (namespace !== 'default') await cluster.exec(`${use} default`)
  return failures
}

/** Returns the problems that got a stand-in, and the files that still fail. */
export async function applyWithStandIns(
  cluster: Cluster,
  manifests: readonly Manifest[],
  namespace: string,
): Promise<{ standIns: Problem[]; failures: Failure[] }> {
  let failures = await applyManifests(cluster, manifests, namespace)
  const added = new Map<string, Problem>()
  for (let round = 0; round < maxRounds; round++) {
    await cluster.advance(detectionMs)
    const before = added.size
    for (const problem of await cluster.problems()) {
      const { standIn, cause, advice } = problem
      // A near match suggests a typo, which a stand-in would hide.
      if (!standIn || added.has(standIn) || (cause === 'missing-object' && advice)) continue
      await cluster.exec(standIn)
      added.set(standIn, problem)
    }
    if (added.size === before) break
    failures = await applyManifests(cluster, failures, namespace)
  }
  return { standIns: [...added.values()], failures }
}

async function apply(cluster: Cluster, { path, name, content }: Manifest): Promise<void> {
  if (content) {
    await cluster.apply(new TextDecoder().decode(content), { file: path })
    return
  }
  const { exitCode, stderr } = await cluster.exec(`kubectl apply -f '${name}'`)
  if (exitCode !== 0) throw new Error(stderr.trim())
}
