import { beforeAll, expect, it } from 'vitest'
import { printYaml } from '../apimachinery/yaml-printer.ts'
import { apiVersionOf, type Kind } from '../apis/define-kind.ts'
import { kinds } from '../apis/kinds.ts'
import type { NamedObject } from '../apis/testing/random-object.ts'
import { kubectl } from '../clients/kubectl/main.ts'
import { ApiWorld } from '../control-plane/kube-apiserver/testing/api-world.ts'
import { Collection } from '../control-plane/kube-apiserver/testing/collection.ts'
import { Random } from '../simulation/random.ts'
import { caseCount } from '../simulation/testing/soak.ts'

/** Events are not applied. */
const applied = kinds.filter(({ isVirtual, kind }) => !isVirtual && kind !== 'Event')
const objectsOfAKind = caseCount({ normal: 1, soak: 3 })

const kubeconfig = `apiVersion: v1
kind: Config
clusters: [{cluster: {server: "https://192.168.1.10:6443", insecure-skip-tls-verify: true}, name: c}]
contexts: [{context: {cluster: c, user: u}, name: c}]
current-context: c
users: [{name: u, user: {client-certificate-data: ${btoa('kubernetes-admin;O=system:masters')}}}]
`

beforeAll(async () => {
  for (const kind of kinds) await kind.open?.()
})

it.each(applied.map((kind) => [`${apiVersionOf(kind)} ${kind.kind}`, kind] as const))(
  'random objects are applied once, and found unchanged after that: %s',
  async (id, kind) => {
    const world = await ApiWorld.ready()
    const objects = await validObjects(world, id, kind)
    world.machine.disk.install('/root/.kube/config', kubeconfig)
    world.machine.disk.install('/root/objects.yaml', objects.map((object) => printYaml(object)).join('---\n'))
    const first = await run(world, 'apply', '-f', 'objects.yaml')
    expect([first.exit, first.stdout]).toEqual([0, lines(kind, objects, 'created')])
    const second = await run(world, 'apply', '-f', 'objects.yaml')
    expect([second.exit, second.stdout]).toEqual([0, lines(kind, objects, afterwards)])
    const difference = await run(world, 'diff', '-f', 'objects.yaml')
    expect([difference.exit, difference.stdout]).toEqual([0, ''])
    // Objects read from the server can be sent back once a CRD's status has settled.
    await world.pass(1_000)
    const shown = await run(world, 'get', '-f', 'objects.yaml', '-o', 'yaml')
    world.machine.disk.install('/root/shown.yaml', shown.stdout)
    const replaced = await run(world, 'replace', '-f', 'shown.yaml')
    expect([replaced.exit, replaced.stdout]).toEqual([0, lines(kind, objects, 'replaced')])
    const again = await run(world, 'get', '-f', 'objects.yaml', '-o', 'yaml')
    expect(again.stdout).toBe(shown.stdout)
    const serverSide = await run(world, 'apply', '--server-side', '-f', 'objects.yaml')
    expect([serverSide.exit, serverSide.stdout]).toEqual([0, lines(kind, objects, 'serverside-applied')])
  },
)

/** A PodDisruptionBudget's selector is always replaced, even if equal, so it is the only case reported as changed. */
function afterwards({ kind, spec }: NamedObject): string {
  const isReplaced =
    kind === 'PodDisruptionBudget' && (spec as { selector?: unknown } | undefined)?.selector !== undefined
  return isReplaced ? 'configured' : 'unchanged'
}

function lines(
  { singular, group }: Kind,
  objects: readonly NamedObject[],
  what: string | ((object: NamedObject) => string),
): string {
  const resource = group === '' ? singular : `${singular}.${group}`
  const said = (object: NamedObject) => (typeof what === 'string' ? what : what(object))
  return objects.map((object) => `${resource}/${object.metadata.name} ${said(object)}\n`).join('')
}

async function run(world: ApiWorld, ...args: readonly string[]) {
  let [stdout, stderr, exit] = ['', '', -1]
  const process = world.machine.start('kubectl', kubectl, {
    args,
    env: { HOME: '/root', PWD: '/root' },
    stdout: (text) => {
      stdout += text
    },
    stderr: (text) => {
      stderr += text
    },
  })
  process.stdin(undefined)
  process.onExit(({ code }) => {
    exit = code
  })
  await world.simulation.run(world.simulation.agenda.nowMs + 60_000, () => exit >= 0)
  return { exit, stdout, stderr }
}

async function validObjects(world: ApiWorld, id: string, kind: Kind): Promise<NamedObject[]> {
  const objects: NamedObject[] = []
  await world.as('vec', async (client) => {
    const collection = new Collection(client, kind)
    for (let index = 1; index <= objectsOfAKind; index++)
      objects.push(withNamedSecrets(await collection.completeObject(index, new Random(index, id))))
  })
  return objects
}

/** A ServiceAccount may list unnamed secrets, except with server-side apply, where the name is the list key. */
function withNamedSecrets(object: NamedObject): NamedObject {
  const { secrets } = object as { readonly secrets?: readonly { readonly name?: string }[] }
  return secrets ? ({ ...object, secrets: secrets.filter(({ name }) => name) } as NamedObject) : object
}
