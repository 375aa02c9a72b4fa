// minikube image: acts on the container runtime of every node.
import { listAt } from '../../apimachinery/json-value.ts'
import { type Command, type Context, clusterNodes, run, tryRun } from './context.ts'

const quoted = (word: string): string => `'${word.replaceAll("'", String.raw`'\''`)}'`

async function onEveryNode(context: Context, argv: readonly string[], input = ''): Promise<string[]> {
  const outputs: string[] = []
  for (const { address } of await clusterNodes(context))
    outputs.push(await run(context, ['ssh', address, argv.map(quoted).join(' ')], input))
  return outputs
}

/** Like minikube, tries a file, then the local Docker daemon, then the registry. */
async function load(context: Context, image: string): Promise<unknown> {
  const saved = context.host.fs.tryRead(image) ?? (await tryRun(context, ['docker', 'save', image])).stdout
  if (saved === '') return onEveryNode(context, ['crictl', 'pull', image])
  return onEveryNode(context, ['ctr', '--namespace=k8s.io', 'images', 'import', '-'], saved)
}

function forEachImage(use: string, short: string, act: (context: Context, image: string) => Promise<unknown>): Command {
  return {
    use,
    short,
    argCount: [1, Number.POSITIVE_INFINITY],
    async run(context) {
      for (const image of context.args) await act(context, image)
      return 0
    },
  }
}

async function remove(context: Context, image: string): Promise<void> {
  const script = 'if crictl inspecti "$0" >/dev/null 2>&1; then crictl rmi "$0"; fi'
  await onEveryNode(context, ['sh', '-c', script, image])
}

export const imageCommands: readonly Command[] = [
  {
    use: 'ls',
    aliases: ['list'],
    short: 'List the images of the nodes',
    argCount: [0, 0],
    async run(context) {
      const tags = (await onEveryNode(context, ['crictl', 'images', '--output=json']))
        .flatMap((text) => listAt(JSON.parse(text), 'images'))
        .flatMap((image) => listAt(image, 'repoTags').map(String))
      for (const tag of [...new Set(tags)].sort().reverse()) context.out(`${tag}\n`)
      return 0
    },
  },
  forEachImage('load IMAGE|ARCHIVE...', 'Load images into every node', load),
  forEachImage('pull IMAGE...', 'Pull images on every node', (context, image) =>
    onEveryNode(context, ['crictl', 'pull', image]),
  ),
  { ...forEachImage('rm IMAGE...', 'Remove images from every node', remove), aliases: ['remove', 'unload'] },
]
