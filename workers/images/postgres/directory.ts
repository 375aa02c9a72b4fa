import type { Host } from '../../simulation/host.ts'
import type { ContainerContext } from '../behavior.ts'
import { isKnownBefore, knownVersion } from '../version.ts'

const home = '/var/lib/postgresql'
/** The default before PostgreSQL 18. */
const oldDirectory = `${home}/data`
export const versionedDirectory = (major: number | string): string => `${home}/${major}/docker`

/**
 * PGDATA, unless it is the default and a volume or database is at the default of another version. An image of unknown version
 * goes on to use that, and PostgreSQL 18 refuses it. Like docker_setup_env in docker-entrypoint.sh.
 */
export function directoryOf({ env, fs }: Host, context: ContainerContext): string {
  const directory = env['PGDATA'] ?? oldDirectory
  const known = knownVersion(context)
  const own = known === '' ? oldDirectory : versionedDirectory(Number.parseInt(known ?? '18', 10))
  const hasData = (path: string): boolean => fs.access(`${path}/PG_VERSION`)
  if (directory !== own || isKnownBefore(known, '18') || hasData(directory)) return directory
  const isMounted = (path: string): boolean => {
    const mount = fs.tryLocate(path)?.mount
    return mount !== undefined && mount !== fs.tryLocate(home)?.mount
  }
  if (isMounted(oldDirectory) || hasData(oldDirectory)) return oldDirectory
  const major = fs
    .tryReaddir(home)
    .filter((name) => known !== undefined && /^\d+$/.test(name))
    .find(
      (name) =>
        hasData(versionedDirectory(name)) ||
        (known === '' && [`${home}/${name}`, versionedDirectory(name)].some(isMounted)),
    )
  return major ? versionedDirectory(major) : directory
}
