// Records a GRANT or a REVOKE. PostgreSQL's are kept by a table's ID, so they end with the table and do not cover later ones.
import { allPrivileges, databaseOwner, postgresAllows } from '../access.ts'
import type { Grant } from '../privileges.ts'
import { grantKey, noRows, type Reply, type Session } from '../server.ts'
import { decodeTables } from './table-file.ts'

type Target = { readonly database: string; readonly object: string; readonly owner?: string | undefined }

export function applyGrant(grant: Grant, session: Session): Reply {
  const { store, user } = session
  const { isPostgres, isGranted, kind } = grant
  const targets = grant.objects.flatMap((name) => (isPostgres ? postgresTargets : mysqlTargets)(kind, name, session))
  const missing = targets.find((one) => typeof one === 'string')
  if (missing && store.catalog.grants) return { error: missing }
  const found = targets.filter((one) => typeof one !== 'string')
  const mayGrant = ({ owner }: Target): boolean =>
    session.skipsGrantTables ||
    store.permits(user, (grants) => grants[grantKey(user, 'grant')] === true) ||
    (isPostgres && postgresAllows(session, 'own', '', owner))
  if (!found.every(mayGrant))
    return {
      error: isPostgres
        ? `ERROR:  permission denied for ${kind.replace(/^all (\w+)s/, '$1')} ${grant.objects[0]?.at(-1)}`
        : `ERROR 1044 (42000): Access denied for user '${user}'@'%' to database '${found[0]?.database}'`,
    }
  const privileges = grant.privileges
    .flatMap((one) => (one.startsWith('all') ? allPrivileges : one))
    // A sequence is kept under its table.
    .flatMap((one) => (kind.includes('sequence') ? (/^(usage|update)$/.test(one) ? 'usage' : []) : one))
    .filter((one) => one !== 'usage' || !kind.includes('table'))
  const keys = grant.grantees
    .map((name) => (/^(current|session)_(user|role)$/.test(name) ? user : name))
    .flatMap((grantee) => [
      ...found.flatMap(({ database, object }) => privileges.map((one) => grantKey(grantee, one, database, object))),
      ...(grant.hasGrantOption ? [grantKey(grantee, 'grant')] : []),
    ])
  store.setGrants(keys, isGranted)
  // Neither patterns of names nor the privileges that a template passes on are followed.
  if (found.some(({ database }) => /[%\\]|^template1$/.test(database))) store.update({ grants: undefined })
  return { ...noRows, affected: 0, tag: `${isGranted ? 'GRANT' : 'REVOKE'}${kind === 'role' ? ' ROLE' : ''}` }
}

function mysqlTargets(_kind: string, name: readonly string[], session: Session): (Target | string)[] {
  const database = name.at(-2) ?? session.database
  return [database ? { database, object: name.at(-1) ?? '' } : 'ERROR 1046 (3D000): No database selected']
}

/** A string is an error. */
function postgresTargets(kind: string, qualified: readonly string[], session: Session): (Target | string)[] {
  const { database, host } = session
  const name = qualified.at(-1) ?? ''
  if (kind === 'role') return [{ database: '', object: name }]
  if (kind === 'database') return [{ database: name, object: '', owner: databaseOwner({ ...session, database: name }) }]
  const isTable = kind === 'table' || kind === 'sequence'
  const schema = isTable ? (qualified.at(-2) ?? 'public') : name
  if (/^(pg_|information_schema$)/.test(schema) || name.startsWith('pg_') || kind === 'all functions') return []
  if (schema !== 'public') return [`ERROR:  schema "${schema}" does not exist`]
  if (kind === 'schema') return [{ database, object: 'schema', owner: databaseOwner(session) }]
  const { tables } = decodeTables(host.fs.tryRead(session.tableFile(database)) ?? '').schema
  const named = tables.filter(
    (table) =>
      !isTable || table.name === name || table.columns.some((column) => `${table.name}_${column.name}_seq` === name),
  )
  const isMissing = isTable && named.length === 0 && (session.store.skipped?.isEmpty ?? !session.store.catalog.skipped)
  return isMissing
    ? [`ERROR:  relation "${name}" does not exist`]
    : named.map(({ id, owner }) => ({ database, object: id, owner }))
}
