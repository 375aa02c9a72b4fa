// Where people look for the logs of containers when kubectl cannot tell them: /var/log/pods and /var/log/containers, with names and
// lines as a container runtime writes them. Nothing lies there but in the eyes of a machine's shell.

import { RunningContainer } from '../node/containerd/container.ts'
import { ContainerLog } from '../node/containerd/container-log.ts'
import type { Container } from '../protocols/cri.ts'
import type { Host, HostDisk } from '../simulation/host.ts'

const places = ['/var/log/pods/', '/var/log/containers/']

export function withContainerLogs(host: Host): HostDisk {
  const { disk } = host
  const isNear = (path: string) => places.some((place) => path.startsWith(place) || place.startsWith(path))
  const logOf = (path: string) => (isNear(path) ? logFiles(host).get(path) : undefined)
  const textOf = (path: string) => {
    const id = logOf(path)
    return id === undefined ? undefined : textOfLog(host, id)
  }
  return {
    fs: disk.fs,
    has: (path) => logOf(path) !== undefined || disk.has(path),
    read: (path) => textOf(path) ?? disk.read(path),
    readText: (path) => textOf(path) ?? disk.readText(path),
    readLog: (path) => {
      const text = textOf(path)
      return text === undefined ? disk.readLog(path) : [text]
    },
    list(prefix) {
      const own = disk.list(prefix).filter((path) => !/^\/var\/log\/containers\/[0-9a-f]{64}\.log$/.test(path))
      if (!isNear(prefix)) return own
      const logs = [...logFiles(host).keys()].filter((path) => path.startsWith(prefix))
      return [...own, ...logs].sort()
    },
    write: (path, content) => disk.write(path, content),
    writeLog: (path, entries) => disk.writeLog(path, entries),
    append: (path, entry) => disk.append(path, entry),
    remove: (path) => disk.remove(path),
    watch: (prefix, changed) => disk.watch(prefix, changed),
    sync: () => disk.sync(),
    whenSynced: (done) => disk.whenSynced(done),
  }
}

/** Paths, with the container whose log each shows. */
function logFiles({ disk }: Host): ReadonlyMap<string, string> {
  const files = new Map<string, string>()
  for (const path of disk.list(RunningContainer.folder)) {
    const { id, config } = (disk.read(path) as { readonly container: Container }).container
    const label = (name: string) => config.labels[`io.kubernetes.pod.${name}`] ?? ''
    const { name, attempt } = config.metadata
    const pod = `${label('namespace')}_${label('name')}_${label('uid')}`
    files.set(`/var/log/pods/${pod}/${name}/${attempt}.log`, id)
    files.set(`/var/log/containers/${label('name')}_${label('namespace')}_${name}-${id}.log`, id)
  }
  return files
}

/** `2026-01-01T00:00:05.123000000Z stderr F Error: …`. */
function textOfLog(host: Host, id: string): string {
  const lines = new ContainerLog(host, id).lines()
  return lines
    .map(({ atMs, stream, text }) => `${new Date(atMs).toISOString().slice(0, -1)}000000Z ${stream} F ${text}\n`)
    .join('')
}
