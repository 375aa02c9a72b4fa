// Real shells run only under bubblewrap: a read-only root, empty /tmp, /run and home directories, and a private loopback.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'

/** Sockets under these would stay usable on a read-only mount. */
const hidden = ['/tmp', '/run', '/home', '/root'].filter((path) => existsSync(path))
const isolation = [
  ...'--unshare-all --unshare-user --uid 65534 --gid 65534 --cap-drop ALL --die-with-parent --new-session'.split(' '),
  ...'--ro-bind / / --dev /dev --proc /proc'.split(' '),
  ...hidden.flatMap((path) => ['--tmpfs', path]),
]

let isChecked = false

/**
 * The file and arguments that run `command` in the sandbox. Throws if this machine cannot create one.
 * @param {readonly string[]} command
 * @param {{ cwd: string, readable?: readonly string[], writable?: readonly string[] }} paths
 * @returns {[string, string[]]}
 */
export function sandboxed(command, { cwd, readable = [], writable = [] }) {
  if (!isChecked) {
    const { status, stderr, error } = spawnSync('bwrap', [...isolation, 'true'], { encoding: 'utf8' })
    if (status !== 0)
      throw new Error(
        `a real shell runs only under bubblewrap on Linux (Debian: bubblewrap), which failed: ${error?.message ?? stderr.trim()}`,
      )
    isChecked = true
  }
  const mounts = [
    ...readable.flatMap((path) => ['--ro-bind', path, path]),
    ...writable.flatMap((path) => ['--bind', path, path]),
  ]
  return ['bwrap', [...isolation, ...mounts, '--chdir', cwd, '--', ...command]]
}
