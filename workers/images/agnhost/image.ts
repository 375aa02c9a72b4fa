// agnhost, the multipurpose image of Kubernetes' own tests. Like test/images/agnhost.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { klog } from '../../component-base/klog.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import { parseDuration, parseLine } from '../../lib/flags/pflag.ts'
import { issueKeyPair } from '../../lib/x509/issue.ts'
import { ErrnoError } from '../../os/fs/errno.ts'
import { binary } from '../../os/fs/executable.ts'
import { systemGroups, systemUsers } from '../../os/fs/skeleton.ts'
import { dnsOf, lookUp } from '../../os/net/name-lookup.ts'
import type { Tcp } from '../../protocols/http.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import type { Behavior, ImageBehavior } from '../behavior.ts'
import { alpine } from '../operating-systems/image.ts'
import { sleepUntil } from '../resume.ts'
import { stopOnTerminate } from '../serve.ts'
import { guestbook } from './guestbook.ts'
import { issuerDiscovery } from './issuer-discovery.ts'
import { mounttest } from './mounttest.ts'
import { servers } from './servers.ts'
import type { Subcommand } from './subcommand.ts'
import { conversionWebhook, webhook } from './webhooks.ts'

function printer(text: (invocation: Parameters<Subcommand['run']>[0]) => string): Subcommand {
  return {
    run(invocation) {
      invocation.host.stdio.stdout(text(invocation))
      return 0
    },
  }
}

const connect: Subcommand = {
  flags: 'timeout protocol=tcp',
  async run({ host, flags, args: [target = ''] }) {
    const fail = (message: string): number => {
      host.stdio.error(`${message}\n`)
      return 1
    }
    if (flags.string('protocol') !== 'tcp') return fail(notSupported('OTHER: a protocol other than TCP'))
    const [name = '', port] = target.split(':')
    const found = await lookUp(host, name)
    if (!found.found) return fail(`DNS: lookup ${name}: no such host`)
    const timeoutMs = parseDuration(flags.string('timeout'))
    try {
      await host.network.call<Tcp>('tcp', `${found.addresses[0]}:${port}`, { line: '' }, timeoutMs ? { timeoutMs } : {})
      return 0
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      // A server of another protocol accepted the connection.
      return error.code === 'reset' ? 0 : fail(error.code === 'refused' ? 'REFUSED' : 'TIMEOUT')
    }
  },
}

const logsGenerator: Subcommand = {
  flags: 't|log-lines-total:int d|run-duration:duration=0s',
  async run({ host, flags }) {
    const [total, durationMs] = [flags.int('log-lines-total'), flags.duration('run-duration')]
    if (total <= 0 || durationMs <= 0) {
      klog(
        host,
        'F',
        'logs_generator.go:63',
        total <= 0 ? `Invalid total number of lines: ${total}` : 'Invalid duration',
      )
      return 255
    }
    const pick = (words: string) => words.split(' ')[host.random.below(3)]
    let line: number = host.resume('line', () => line) ?? 0
    if (line > 0) await sleepUntil(host, host.clock.nowMs())
    while (line < total) {
      const path = `/api/v1/namespaces/${pick('kube-system default ns')}/pods/${host.random.below(36 ** 4).toString(36)}`
      klog(
        host,
        'I',
        'logs_generator.go:76',
        `${line++} ${pick('GET POST PUT')} ${path} ${200 + host.random.below(400)}`,
      )
      await host.clock.sleep(durationMs / total)
    }
    return 0
  },
}

const pause: Subcommand = {
  run({ host }) {
    host.stdio.stdout('Paused\n')
    host.onTerminate(() => host.exit(2))
    return undefined
  },
}

const subcommands: Readonly<Record<string, Subcommand>> = {
  ...servers,
  connect,
  'crd-conversion-webhook': conversionWebhook,
  'dns-server-list': printer(({ host }) => `${dnsOf(host).servers.join()}\n`),
  'dns-suffix': printer(({ host }) => `${dnsOf(host).searches.join()}\n`),
  'entrypoint-tester': printer(({ host }) => `[${[host.calledAs, ...host.args].join(' ')}]\n`),
  'etc-hosts': printer(({ host }) => host.fs.tryRead('/etc/hosts') ?? ''),
  guestbook,
  'logs-generator': logsGenerator,
  mounttest,
  pause,
  'test-service-account-issuer-discovery': issuerDiscovery,
  webhook,
}

const agnhost: Behavior = (argv, context) => async (host) => {
  const [, name = 'help', ...words] = argv
  const fail = (message: string): never => {
    host.stdio.error(`Error: ${message}\n`)
    return host.exit(1)
  }
  const command = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined
  if (!command)
    return fail(notSupported(`"${name}"`, `Supported commands: ${Object.keys(subcommands).sort().join(', ')}`))
  // klog's flags only set how much is logged.
  const { flags, args } = parseLine(words, flagTable(`v|v alsologtostderr:bool ${command.flags ?? ''}`), fail)
  stopOnTerminate(host)
  try {
    return (await command.run({ host, context, flags, args })) ?? (await host.signal().wait())
  } catch (error) {
    if (error instanceof ErrnoError) return fail(`open ${error.path}: ${error.message.toLowerCase()}`)
    if (!(error instanceof NetworkError)) throw error
    return fail(error.message)
  }
}

const localhost = issueKeyPair(
  {
    subject: { commonName: 'localhost', organizations: [] },
    notBeforeMs: 0,
    notAfterMs: Date.UTC(2084, 0),
    usages: ['server auth'],
  },
  'agnhost',
)

export const agnhostImage: ImageBehavior = {
  repositories: ['registry.k8s.io/e2e-test-images/agnhost', 'registry.k8s.io/e2e-test-images/jessie-dnsutils'],
  userland: 'busybox',
  commands: { agnhost },
  tools: ['bash', 'curl', 'dig', 'getent', 'host', 'ss'],
  files: {
    '/agnhost-2': { text: binary('agnhost'), mode: 0o755 },
    '/etc/passwd': `${systemUsers}user-defined-in-image:x:1000:1000::/home/user-defined-in-image:/bin/sh\n`,
    '/etc/group': `${systemGroups}user-defined-in-image:x:1000:\ngroup-defined-in-image:x:50000:user-defined-in-image\n`,
    '/localhost.crt': localhost.certificate,
    '/localhost.key': localhost.key,
  },
  memoryBytes: 8 << 20,
}

/** Go's flag package also accepts `-port`. */
const withTwoDashes = (arg: string): string => arg.replace(/^-(?=\w\w)/, '--')

/** Formerly a separate image, as used by the page about debugging Services. */
export const hostnameImage: ImageBehavior = {
  repositories: ['registry.k8s.io/serve_hostname'],
  userland: 'none',
  commands: {
    serve_hostname: (argv, context) =>
      agnhost(['agnhost', 'serve-hostname', ...argv.slice(1).map(withTwoDashes)], context),
  },
  memoryBytes: 4 << 20,
}

/** Formerly a separate image, as used by the page about probes. */
export const livenessImage: ImageBehavior = {
  repositories: ['registry.k8s.io/liveness'],
  userland: 'none',
  commands: { server: (argv, context) => agnhost(['agnhost', 'liveness', ...argv.slice(1)], context) },
  memoryBytes: 4 << 20,
}

/** Its program is setuid root, which has no effect with `allowPrivilegeEscalation: false`. */
export const noNewPrivilegesImage: ImageBehavior = {
  repositories: ['registry.k8s.io/e2e-test-images/nonewprivs'],
  userland: 'busybox',
  commands: {
    nnp:
      (_, { config, uid }) =>
      async (host) =>
        host.stdio.stdout(`Effective uid: ${config.noNewPrivileges ? uid : 0}\n`),
  },
  memoryBytes: 1 << 20,
}

/** The two versions of the demo that the kubectl tests roll between. */
export const updateDemoImages: readonly ImageBehavior[] = ['nautilus', 'kitten'].map((name) => ({
  repositories: [`registry.k8s.io/e2e-test-images/${name}`],
  userland: 'busybox',
  commands: { agnhost },
  files: { '/data.json': `{\n  "image": "${name}.jpg"\n}\n` },
  forVersion: () => ({ files: alpine.files }),
  memoryBytes: 8 << 20,
}))
