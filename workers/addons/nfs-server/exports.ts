// /etc/exports, and the table of active exports that exportfs makes from it. Like exports(5).
import { Failure } from '../../os/admin/command.ts'
import type { FileSystem } from '../../os/fs/file-system.ts'
import { absolutePath } from '../../os/fs/path.ts'
import { configLines } from '../../os/kernel/config-files.ts'

export type Export = { readonly path: string; readonly client: string; readonly options: readonly string[] }

const tablePath = '/var/lib/nfs/etab'
const knownOption =
  /^(r[ow]|a?sync|(no_)?(root_squash|all_squash|subtree_check|wdelay)|(in)?secure|crossmnt|(no)?hide|sec=sys|(anonuid|anongid|fsid)=\d+)$/

export function parseExports(text: string, file: string): Export[] {
  return configLines(text).flatMap((line) => {
    const [path = '', ...clients] = line.replace(/\s#.*/, '').trim().split(/\s+/)
    return (clients.length > 0 ? clients : ['*']).map((word) => {
      const [, client, list = ''] = /^([^()]*)(?:\(([^()]*)\))?$/.exec(word) ?? []
      if (client === undefined || !path.startsWith('/'))
        throw new Failure(`exportfs: ${file}: syntax error: bad option list`)
      const options = list.split(',').filter(Boolean)
      const unknown = options.find((option) => !knownOption.test(option))
      if (unknown) throw new Failure(`exportfs: ${file}: unknown keyword "${unknown}"`)
      return { path: absolutePath('/', path), client: client || '*', options }
    })
  })
}

export function configuredExports(fs: FileSystem): Export[] {
  const more = fs.tryReaddir('/etc/exports.d').filter((name) => name.endsWith('.exports'))
  return ['/etc/exports', ...more.map((name) => `/etc/exports.d/${name}`)].flatMap((file) =>
    parseExports(fs.tryRead(file) ?? '', file),
  )
}

export function activeExports(fs: FileSystem): Export[] {
  return parseExports(fs.tryRead(tablePath) ?? '', tablePath)
}

export function setActiveExports(fs: FileSystem, exports: readonly Export[]): void {
  fs.mkdir('/var/lib/nfs', { recursive: true })
  fs.writeFile(
    tablePath,
    exports.map(({ path, client, options }) => `${path}\t${client}(${options.join()})\n`).join(''),
  )
}
