// Debian's update-ca-certificates: puts the local authorities into the bundle that curl, wget and containerd trust.
import type { Program } from '../../simulation/host.ts'
import { command } from '../admin/command.ts'
import type { FileSystem } from '../fs/file-system.ts'

const localDirectory = '/usr/local/share/ca-certificates'
const bundlePath = '/etc/ssl/certs/ca-certificates.crt'

/** Like the original, it ignores a file whose name does not end with `.crt`. */
function localFiles(fs: FileSystem, directory: string): string[] {
  return fs.tryReaddir(directory).flatMap((name) => {
    const path = `${directory}/${name}`
    if (fs.lstat(path).type === 'directory') return localFiles(fs, path)
    return name.endsWith('.crt') ? [path] : []
  })
}

function certificatesIn(text = ''): string[] {
  return text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
}

export const updateCaCertificates: Program = command(
  { usage: '[--fresh]', flags: 'f|fresh' },
  ({ fs, options, print }) => {
    if (options.has('f')) print('Clearing symlinks in /etc/ssl/certs...\ndone.')
    print('Updating certificates in /etc/ssl/certs...')
    const before = options.has('f') ? [] : certificatesIn(fs.tryRead(bundlePath))
    const after = [...new Set(localFiles(fs, localDirectory).flatMap((path) => certificatesIn(fs.tryRead(path))))]
    fs.writeFile(bundlePath, after.map((certificate) => `${certificate}\n`).join(''))
    const added = after.filter((one) => !before.includes(one)).length
    const removed = before.filter((one) => !after.includes(one)).length
    print(`${added} added, ${removed} removed; done.\nRunning hooks in /etc/ca-certificates/update.d...\ndone.`)
  },
)
