// The top-level entries of the real data directories. They are empty here, except for those that a server writes.
import { catalogFiles } from '../../well-known/database-catalogs.ts'
import { isBefore } from '../version.ts'

/** A name that ends with a slash is a directory. */
export type Layout = { readonly catalogFile: string; readonly entries: readonly string[] }

function layout(catalogFile: string, ...groups: readonly string[]): Layout {
  return { catalogFile, entries: groups.flatMap((names) => names.match(/\S+/g) ?? []) }
}

export function postgresLayout(version: string): Layout {
  return layout(
    catalogFiles.postgres,
    'base/ global/ pg_commit_ts/ pg_dynshmem/ pg_logical/ pg_multixact/ pg_notify/ pg_replslot/ pg_serial/ pg_snapshots/',
    'pg_stat/ pg_stat_tmp/ pg_subtrans/ pg_tblspc/ pg_twophase/',
    'pg_ident.conf postgresql.auto.conf postmaster.opts postmaster.pid',
    isBefore(version, 10) ? 'pg_clog/ pg_xlog/' : 'pg_wal/ pg_xact/',
  )
}

/** `database` is the directory of the initial database, or ''. */
export function mysqlLayout(version: string, database: string): Layout {
  const { catalogFile, entries } = layout(
    catalogFiles.mysql,
    'auto.cnf mysql/ performance_schema/',
    isBefore(version, 5, 7)
      ? ''
      : 'ca-key.pem ca.pem client-cert.pem client-key.pem ib_buffer_pool ibtmp1 private_key.pem public_key.pem server-cert.pem server-key.pem sys/',
    isBefore(version, 8)
      ? 'ib_logfile0 ib_logfile1'
      : '#ib_16384_0.dblwr #ib_16384_1.dblwr #innodb_redo/ #innodb_temp/ binlog.000001 binlog.index mysql.ibd undo_001 undo_002',
  )
  return { catalogFile, entries: database ? [...entries, `${database}/`] : entries }
}

export const mongoLayout: Layout = layout(
  catalogFiles.mongo,
  'WiredTiger.lock WiredTiger.turtle WiredTiger.wt WiredTigerHS.wt diagnostic.data/ journal/ mongod.lock sizeStorer.wt storage.bson',
)
