// The options that a release no longer has. From the differences in `mysqld --verbose --help` between 5.7.20, 8.0.33, 8.3.0, 8.4.2
// and 9.0.1. Releases in between count as still having them.
import { nameSet } from '../server-flags.ts'
import { isKnownFrom } from '../version.ts'

const removals: readonly (readonly [version: string, names: ReadonlySet<string>])[] = [
  [
    '8.0.33',
    nameSet(`ignore-db-dir innodb-file-format innodb-large-prefix innodb-locks-unsafe-for-binlog innodb-support-xa log-warnings
    old-passwords query-cache-limit query-cache-size query-cache-type secure-auth show-compatibility-56`),
  ],
  [
    '8.3',
    nameSet(`character-set-client-handshake expire-logs-days master-info-repository relay-log-info-repository skip-host-cache
    transaction-write-set-extraction`),
  ],
  ['8.4', nameSet('binlog-transaction-dependency-tracking default-authentication-plugin ssl')],
  ['9', nameSet('mysql-native-password')],
]

export function isRemovedOption(name: string, known: string | undefined): boolean {
  return removals.some(([version, names]) => names.has(name) && isKnownFrom(known, version))
}
