import { controllerOf } from '../../apimachinery/object.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import type { Playground } from '../playground.ts'
import { sourceOf } from '../problems/manifest-lines.ts'
import { Application } from './application.ts'

/** The UIDs of what local files have created outside the application's namespaces. Add-ons come from URLs, so they stay out. */
export async function appliedOutside(
  playground: Playground,
  simulation: Simulation,
  namespace: string | undefined,
): Promise<readonly string[]> {
  const application = new Application(simulation, namespace)
  const all = new Application(simulation, '*')
  const context = await playground.viewContext()
  const uids: string[] = []
  for (const object of [...all.workloads(), ...all.services(), ...all.pods().filter((pod) => !controllerOf(pod))]) {
    const { name, namespace: own = '', uid = '' } = object.metadata
    if (application.includes(own)) continue
    const file = sourceOf(context, { kind: object.kind ?? '', namespace: own, name }, '')?.file
    if (file !== undefined && !/^https?:/.test(file)) uids.push(uid)
  }
  return uids
}
