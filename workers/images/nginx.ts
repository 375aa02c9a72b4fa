// nginx: serves /usr/share/nginx/html on port 80, or on the ports that a mounted configuration says.

import { accessLogDate } from '../apimachinery/log-dates.ts'
import { attempt, ErrnoError } from '../os/fs/errno.ts'
import { systemGroups, systemUsers } from '../os/fs/skeleton.ts'
import type { Host, Program } from '../simulation/host.ts'
import type { Behaviour, ImageBehaviour } from './behaviour.ts'
import { runCommandLine } from './entrypoint.ts'
import { asWorker, serveSite } from './http-server.ts'
import { createRuntimeFiles, failedCall, mainConfig, readConfig } from './nginx-config.ts'

const version = '1.29.3'

const workerUid = 101

const worker: Program = (host) => host.signal().wait()

const nginx: Behaviour = (argv, context) => async (host) => {
  const { stderr } = host.stdio
  const fail = (text: string): number => {
    stderr(`${errorLogDate(host)} [emerg] 1#1: ${text}\nnginx: [emerg] ${text}\n`)
    return 1
  }
  const asked = argv[1] ?? ''
  if (/^-v$/i.test(asked)) return stderr(`nginx version: nginx/${version}\n`)
  const config = readConfig(
    context.readOnlyFiles,
    argv.includes('-c') ? (argv[argv.indexOf('-c') + 1] ?? '') : '/etc/nginx/nginx.conf',
  )
  if (config instanceof ErrnoError) return fail(failedCall('open', config))
  if (/^-[tTs]$/.test(asked)) {
    const signal = asked === '-s' ? (argv[2] ?? '') : ''
    if (signal === 'stop' || signal === 'quit') {
      const error = attempt(() => host.processes.kill(Number(host.fs.readFile(config.pidFile)), 'QUIT'))
      return error instanceof ErrnoError ? fail(failedCall(error.path ? 'open' : 'kill', error)) : 0
    }
    const refusal = 'is not simulated: of a configuration only listen and root are read, when the container starts'
    stderr(`nginx: ${asked} ${signal}${signal && ' '}${refusal}\n`)
    return 1
  }
  host.onTerminate(() => {
    host.stdio.stderr(`${errorLogDate(host)} [notice] 1#1: signal 15 (SIGTERM) received, exiting\n`)
    host.exit(0)
  })
  for (const [port, root] of config.sites) {
    try {
      serveSite(host, {
        port,
        documentRoot: root,
        server: `nginx/${version}`,
        files: () => asWorker(context.readOnlyFiles, workerUid),
        errorPage,
        accessLog: ({ method, path, headers }, { status, body }, client) =>
          `${client} - - [${accessLogDate(host.clock.timestamp())}] "${method} ${path} HTTP/1.1" ${status} ${body.length} "-" "${headers['user-agent'] ?? '-'}" "-"\n`,
      })
    } catch {
      host.stdio.stderr(
        `nginx: [emerg] bind() to 0.0.0.0:${port} failed (98: Address already in use)\nnginx: [emerg] still could not bind()\n`,
      )
      return 1
    }
  }
  let problem: string | undefined
  context.changeFiles((fs) => {
    problem = createRuntimeFiles(fs, config, host.pid)
  })
  if (problem) return fail(problem)
  host.setTitle(`nginx: master process ${argv.join(' ')}`)
  const startWorker = () =>
    host.processes.run('nginx: worker process', worker, {
      quiet: true,
      uid: context.uid || workerUid,
      fs: () => asWorker(host.fs, workerUid),
    })
  let current = startWorker()
  host.onSignal('HUP', () => {
    current.kill()
    current = startWorker()
  })
  host.stdio.stderr(startLog(errorLogDate(host)))
  await host.signal().wait()
  return 0
}

/** Like the image's /docker-entrypoint.sh: says what it configures, then runs the command. */
const entrypoint: Behaviour = (argv, context) => async (host) => {
  if (argv[1] !== 'nginx' && argv[1] !== 'nginx-debug') return runCommandLine(argv, context)(host)
  host.stdio.stdout(entrypointLog)
  return nginx(argv.slice(1), context)(host)
}

function errorLogDate(host: Host): string {
  return host.clock.timestamp().slice(0, 19).replace('T', ' ').replaceAll('-', '/')
}

const entrypointLog = `/docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration
/docker-entrypoint.sh: Looking for shell scripts in /docker-entrypoint.d/
/docker-entrypoint.sh: Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh
10-listen-on-ipv6-by-default.sh: info: Getting the checksum of /etc/nginx/conf.d/default.conf
10-listen-on-ipv6-by-default.sh: info: Enabled listen on IPv6 in /etc/nginx/conf.d/default.conf
/docker-entrypoint.sh: Sourcing /docker-entrypoint.d/15-local-resolvers.envsh
/docker-entrypoint.sh: Launching /docker-entrypoint.d/20-envsubst-on-templates.sh
/docker-entrypoint.sh: Launching /docker-entrypoint.d/30-tune-worker-processes.sh
/docker-entrypoint.sh: Configuration complete; ready for start up
`

/** Joined, so that the log of a container is one text and not a tree of pieces. */
function startLog(date: string): string {
  const lines = ['using the "epoll" event method', `nginx/${version}`, 'start worker processes']
  return lines.map((line) => [date, ' [notice] 1#1: ', line, '\n'].join('')).join('')
}

const welcomePage = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>If you see this page, nginx is successfully installed and working.
Further configuration is required.</p>
</body>
</html>
`

function errorPage(status: number, text: string): string {
  return `<html>
<head><title>${status} ${text}</title></head>
<body>
<center><h1>${status} ${text}</h1></center>
<hr><center>nginx/${version}</center>
</body>
</html>
`
}

function pages(folder: string): Readonly<Record<string, string>> {
  return { [`${folder}/index.html`]: welcomePage, [`${folder}/50x.html`]: errorPage(500, 'Error') }
}

function defaultSite(port: number): string {
  return `server {
    listen       ${port};
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }
}
`
}

function image(repository: string, port: number): ImageBehaviour {
  return {
    repositories: [repository],
    userland: 'debian',
    commands: { nginx, 'nginx-debug': nginx, 'docker-entrypoint.sh': entrypoint },
    binDirectory: '/usr/sbin',
    files: {
      ...pages('/usr/share/nginx/html'),
      '/var/log/nginx': {},
      ...Object.fromEntries(['fastcgi', 'scgi', 'uwsgi'].map((name) => [`/etc/nginx/${name}_params`, ''])),
      '/var/cache/nginx': port === 80 ? {} : { uid: workerUid, mode: 0o775 },
      '/etc/passwd': `${systemUsers}nginx:x:101:101:nginx user:/nonexistent:/bin/false\n`,
      '/etc/group': `${systemGroups}nginx:x:101:\n`,
      '/etc/nginx/mime.types': 'types {\n    text/html  html;\n}\n',
      '/etc/nginx/nginx.conf': mainConfig(port !== 80),
      '/etc/nginx/conf.d/default.conf': defaultSite(port),
    },
    memoryBytes: 7 << 20,
  }
}

export const nginxImages: readonly ImageBehaviour[] = [
  image('docker.io/library/nginx', 80),
  image('docker.io/nginxinc/nginx-unprivileged', 8080),
  image('docker.io/bprashanth/nginxhttps', 80),
]
