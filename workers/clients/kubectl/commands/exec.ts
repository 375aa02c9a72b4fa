// kubectl exec: runs a command in a container. Like kubectl/pkg/cmd/exec.

import type { Command, Context } from '../command.ts'
import { fail, throwAll } from '../errors.ts'
import { fileFlags } from '../flag-sets.ts'
import { infosFromFiles } from '../resource/selection.ts'
import { hasTerminal, streamContainer } from '../streams/container-stream.ts'
import { chooseContainer, podsBehind } from '../streams/pod-target.ts'

export const exec: Command = {
  name: 'exec',
  short: 'Execute a command in a container.',
  usage: '(POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...] [options]',
  flags: {
    filename: fileFlags['filename'] ?? { type: 'list' },
    container: { type: 'string', short: 'c', value: '', help: 'Container name' },
    stdin: { type: 'bool', short: 'i', value: 'false', help: 'Pass stdin to the container' },
    tty: { type: 'bool', short: 't', value: 'false', help: 'Stdin is a TTY' },
    quiet: { type: 'bool', short: 'q', value: 'false', help: 'Only print output from the remote session' },
    'pod-running-timeout': { type: 'duration', value: '1m0s', help: 'How long to wait for the pod' },
  },
  async run(context) {
    const { args, dashAt } = context
    const files = context.flags.all('filename')
    if ((args.length === 0 || dashAt === 0) && files.length === 0)
      fail('pod, type/name or --filename must be specified')
    const [target = '', ...rest] = files.length > 0 ? ['', ...args] : args
    if ((dashAt < 0 || dashAt > 1) && rest.length > 0)
      fail(
        "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\nSee 'kubectl exec -h' for help and examples",
      )
    if (rest.length === 0) fail('you must specify at least one command for the container')
    const [pod] = await podsBehind(context.client(), target || (await targetOf(context, files)), context.flags)
    if (!pod) return fail('timed out waiting for the condition')
    const phase = pod.status?.phase ?? ''
    if (phase === 'Succeeded' || phase === 'Failed')
      fail(`cannot exec into a container in a completed pod; current phase is ${phase}`)
    const container = chooseContainer(pod, context.flags.string('container'), context.err)
    const { flags } = context
    const stdin = flags.bool('stdin')
    const tty = hasTerminal(context, { stdin, tty: flags.bool('tty'), quiet: flags.bool('quiet') })
    await streamContainer(context, pod, { action: 'exec', container, command: rest, stdin, tty })
  },
}

/** `deployments/web`, for the object that a file holds. */
async function targetOf(context: Context, files: readonly string[]): Promise<string> {
  const { infos, errors } = await infosFromFiles(context, files)
  throwAll(errors)
  const [info] = infos
  return info ? `${info.resource.plural}/${info.name}` : fail('pod, type/name or --filename must be specified')
}
