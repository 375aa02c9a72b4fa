// The program of an image that has no model. It does what its description says, and otherwise what its pod expects: it serves,
// passes probes or completes. A guess that could hide a mistake is reported through `context.warn`.

import { notSupported } from '../../apimachinery/not-supported.ts'
import { retirementOf } from '../../apimachinery/retired-software.ts'
import { findInPath } from '../../os/fs/executable.ts'
import { basename } from '../../os/fs/path.ts'
import { buildStepLabel, registeredLabel } from '../../protocols/registry.ts'
import type { Gap } from '../../simulation/gap.ts'
import type { Host } from '../../simulation/host.ts'
import { readBehavior, type StandInBehavior } from '../../well-known/stand-in-behavior.ts'
import { backupCommandOf, failsWithoutBackup } from '../backup-commands.ts'
import type { Behavior, ContainerContext } from '../behavior.ts'
import { leakMemory } from '../leak-memory.ts'
import { stopOnInterrupt } from '../serve.ts'
import { assumeOutput } from './assumed-files.ts'
import { badReleaseOf } from './bad-release.ts'
import { knownExit, otherPorts, startsServer } from './known-behavior.ts'
import { Listeners } from './listeners.ts'
import { lacksMariaDbPassword } from './mariadb.ts'
import { expandVariables } from './responses.ts'

/** What a checkpoint keeps. The times are virtual. */
type Progress = { readonly readyAtMs: number; readonly isReady: boolean }

/** A description, with what is known of the real image. */
type Known = StandInBehavior & { readonly neverEnds?: boolean }

const idleMemoryBytes = 24 * 2 ** 20
/** Few servers start with less. */
const smallLimitBytes = 16 * 2 ** 20
const completionMs = 2000
/** Names that are unlikely to be an application's own subcommand. */
const everydayCommand =
  /^((\/usr)?\/bin\/)?(bash|cat|curl|date|dig|echo|env|hostname|id|ls|nc|nslookup|printenv|sh|sleep|tail|wget)$/
/** Programs that do one thing against a server and end. */
const clientCommand =
  /^(psql|pg_(isready|dump|dumpall|restore)|pgbench|(mysql|mariadb)(-?(admin|dump))?|mongo(sh|dump|restore|import|export)?|(redis|valkey)-(cli|benchmark)|cqlsh|clickhouse-client|sqlcmd|etcdctl|rabbitmq(ctl|admin|-diagnostics)|kafka-(topics|console-\w+|configs|consumer-groups)(\.sh)?|zkCli\.sh|grpcurl|ldapsearch)$/

const noticeAbout = ({ image }: ContainerContext, subject?: string): string => `${subject ?? image} is not simulated.`

/** `subject` says what is not run; default: the image. */
export function standIn(subject?: string, isOneShot = false): Behavior {
  return (argv, context) => async (host) => {
    const { config } = context
    const notice = noticeAbout(context, subject)
    // The step becomes a stand-in layer, and the rest of its script runs.
    if (config.labels[buildStepLabel]) return host.stdio.error(`${notSupported(argv[0] ?? '')}\n`)
    if (context.isExec(host))
      return host.stdio.error(`${argv[0]}: ${notice} This stand-in command does nothing and succeeds.\n`)
    const behavior = behaviorOf(context)
    if (typeof behavior === 'string') {
      host.stdio.error(`${behavior}\n`)
      return 2
    }
    const hasShell = (): boolean => findInPath(context.readOnlyFiles, 'sh', undefined) !== undefined
    // `kubectl run -it` with a toolbox image.
    if (
      config.tty &&
      config.stdin &&
      config.command.length + config.args.length === 0 &&
      hasShell() &&
      !isDockerServer(context)
    ) {
      host.stdio.stdout(`${notice} This is a stand-in with a shell.\n`)
      // A server may have a terminal too.
      if (!config.stdinOnce) serve(context, behavior, new Listeners(host, context, behavior, undefined), false)
      return host.processes.replace(['sh'])
    }
    // Many images have no entrypoint, so their arguments are a command line.
    const hasCommandInArgs = subject === undefined && config.command.length === 0
    if (hasCommandInArgs && everydayCommand.test(argv[1] ?? '') && hasShell())
      return host.processes.replace([basename(argv[1] ?? ''), ...argv.slice(2)])
    const client = argv.slice(0, hasCommandInArgs ? 2 : 1).find((word) => clientCommand.test(basename(word)))
    const backup = backupCommandOf(argv) ?? (hasCommandInArgs ? backupCommandOf(argv.slice(1)) : undefined)
    if (behavior.exitCode === undefined && behavior.exitAfterMs === undefined) {
      if (backup && failsWithoutBackup(context)) return failBackup(host, backup)
      if (client) return runClient(host, context, basename(client))
    }
    if (!context.imageLabels[registeredLabel] && lacksMariaDbPassword(host, context)) return 1
    const isGuessed = !context.imageLabels[registeredLabel] && Object.keys(behavior).length === 0 && !subject
    const exitCode = isGuessed ? knownExit(host, context) : undefined
    if (exitCode !== undefined) return exitCode
    const ports = isGuessed ? otherPorts(host, context) : undefined
    if (ports)
      context.log(
        'stderr',
        `The real ${config.image} listens on ${ports[0]}, whatever its pod declares. So does its stand-in.\n`,
      )
    const known: Known = { ...behavior, ...(ports && { ports }), neverEnds: isGuessed && startsServer(context) }
    const code = await runServer(host, context, known, notice, subject && notice, isOneShot)
    // A script that fails for lack of the real program's output has met a gap.
    if (code === 0 && !behavior.logs) {
      const feature = `The output of ${argv[0]}`
      host.trace.pendingGap = { kind: 'program', feature, message: notSupported(feature) }
    }
    return code
  }
}

/** Guides start servers with `docker run -it -p`, in order to stop them with Ctrl+C. */
function isDockerServer({ config, exposedPorts = [] }: ContainerContext): boolean {
  const isInPod = 'io.kubernetes.pod.namespace' in config.labels
  return !isInPod && config.ports.length + exposedPorts.length > 0
}

/** Continues a container whose program failed because of `gap`. */
export function replaceProgram(host: Host, context: ContainerContext, gap: Gap): Promise<number> {
  const described = behaviorOf(context)
  const behavior = typeof described === 'string' ? {} : described
  const notice = context.lastOutput?.includes(gap.message) ? '' : noticeAbout(context, gap.feature)
  return runServer(host, context, behavior, notice, gap.message.replace(/\.?$/, '.'), gap.isOneShot === true)
}

/** The pod's annotations override the image's labels. */
function behaviorOf({ image, imageLabels, sandbox, config }: ContainerContext): StandInBehavior | string {
  const [ofImage, ofPod] = [readBehavior(imageLabels), readBehavior(sandbox.annotations, config.metadata.name)]
  return typeof ofImage === 'string'
    ? ofImage
    : typeof ofPod === 'string'
      ? ofPod
      : { ...ofImage, ...ofPod, ...badReleaseOf(image) }
}

function failBackup(host: Host, command: string): number {
  host.stdio.error(`${notSupported(command)}\n`)
  return 1
}

/** A client that a person runs fails. One that a Job, an init container or a script depends on succeeds, with a warning. */
async function runClient(host: Host, context: ContainerContext, name: string): Promise<number> {
  const { expectations, command, args, stdin } = context.config
  const isInScript = ![command[0], args[0]].some((word) => basename(word ?? '') === name)
  if (!expectations?.mustComplete && (stdin || !isInScript)) {
    host.stdio.error(`${notSupported(name)}: ${context.image} runs as a stand-in\n`)
    return 1
  }
  context.warn(
    'StandInSkippedCommand',
    `${name} did not run or connect to anything. The stand-in reports success for it.`,
  )
  await host.clock.sleep(completionMs)
  return 0
}

async function runServer(
  host: Host,
  context: ContainerContext,
  behavior: Known,
  notice: string,
  reason: string | undefined,
  isOneShot: boolean,
): Promise<number> {
  const { clock, stdio } = host
  const { config } = context
  const { startDelayMs = 0, exitCode, exitAfterMs, cpuMillis, memoryBytes, leakBytesPerMinute = 0 } = behavior
  const mustComplete = config.expectations?.mustComplete || exitCode !== undefined || (isOneShot && mayEnd(context))
  const lifetimeMs = exitAfterMs ?? (mustComplete && !behavior.neverEnds ? completionMs : undefined)
  const plan =
    lifetimeMs !== undefined
      ? `exits with code ${exitCode ?? 0} after ${lifetimeMs / 1000}s`
      : context.imageLabels[registeredLabel] || badReleaseOf(context.image)
        ? 'follows its description'
        : 'passes its probes and responds to HTTP'
  context.log('stderr', `${notice} A stand-in runs in its place, which ${plan}.\n`.trimStart())
  const { archive, since } = retirementOf(context.image) ?? {}
  if (archive)
    context.warn('StandInWithdrawnImage', `A real cluster cannot pull this image: it moved to ${archive} in ${since}.`)
  const missing = behavior.requiredEnv?.filter((name) => !host.env[name]) ?? []
  for (const name of missing) stdio.stderr(`error: the environment variable ${name} is required\n`)
  if (missing.length > 0) return 1
  for (const line of behavior.logs ?? []) stdio.stdout(`${expandVariables(host, line)}\n`)

  let progress: Progress = { readyAtMs: clock.nowMs() + startDelayMs, isReady: false }
  progress = host.resume('stand-in', () => progress) ?? progress
  const listeners = new Listeners(host, context, behavior, reason)
  handleShutdown(host, behavior, listeners)
  context.standIn = { isReady: false }
  if (!progress.isReady && progress.readyAtMs > clock.nowMs()) await clock.sleep(progress.readyAtMs - clock.nowMs())
  progress = { ...progress, isReady: true }
  const baseBytes = memoryBytes ?? Math.min(idleMemoryBytes, config.memoryLimitBytes / 2 || idleMemoryBytes)
  leakMemory(host, context, baseBytes, leakBytesPerMinute)
  if (cpuMillis !== undefined) context.chargeCpu(cpuMillis)
  if (memoryBytes === undefined && config.memoryLimitBytes > 0 && config.memoryLimitBytes < smallLimitBytes)
    context.warn(
      'StandInAssumedMemory',
      `The stand-in fits into any memory limit, but the real program may need more than ${Math.round(config.memoryLimitBytes / 2 ** 20)}Mi.`,
    )
  serve(context, behavior, listeners, lifetimeMs === undefined)
  if (listeners.isGuessing && config.expectations?.mayComplete && !context.imageLabels[registeredLabel])
    context.warn(
      'StandInKeepsRunning',
      'The pod is not restarted when it ends, so its command may be meant to end. The stand-in runs until it is stopped.',
    )
  if (lifetimeMs === undefined) await host.signal().wait()
  else await clock.sleep(Math.max(0, progress.readyAtMs + lifetimeMs - clock.nowMs()))
  context.standIn = undefined
  if (!exitCode) assumeOutput(context, host.fs)
  return exitCode ?? 0
}

/** Nothing would restart the container, and nothing expects it to serve. */
function mayEnd({ config: { expectations, ports }, exposedPorts = [] }: ContainerContext): boolean {
  if (ports.length + exposedPorts.length > 0) return false
  if (!expectations) return true
  return expectations.mayComplete === true && expectations.ports.length + expectations.probeCommands.length === 0
}

function serve(context: ContainerContext, behavior: StandInBehavior, listeners: Listeners, mayGuess: boolean): void {
  if (context.meter) context.meter.knownCpuMs = behavior.requestCpuMs
  listeners.open(mayGuess)
  context.standIn = { isReady: true, ...(!behavior.ports && { listen: (ports) => listeners.expect(ports) }) }
}

function handleShutdown(host: Host, { shutdown = 'immediate' }: StandInBehavior, listeners: Listeners): void {
  const drain = (): void => listeners.drain(() => host.exit(0))
  stopOnInterrupt(host)
  host.onTerminate(() => {
    if (shutdown === 'immediate') host.exit(0)
    else if (shutdown === 'graceful') drain()
    else if (shutdown !== 'ignore') host.clock.after(shutdown, drain)
  })
}
