// What an account may do, by the privileges in the catalog.
import { type Catalog, grantKey, type Session } from './server.ts'

type Caller = Pick<Session, 'store' | 'user' | 'database'>

/** What ALL stands for, as far as it is checked. */
export const allPrivileges: readonly string[] =
  'select insert update delete truncate create drop alter index connect usage'.split(' ')

function rolesOf(user: string, grants: NonNullable<Catalog['grants']>): string[] {
  const roles = new Set([user, 'public'])
  for (const role of roles)
    for (const [key, isGranted] of Object.entries(grants))
      if (isGranted && key.startsWith(grantKey(role, 'member'))) roles.add(key.slice(grantKey(role, 'member').length))
  return [...roles]
}

/** An owner may do anything. `isPublic` says whether PUBLIC has the privilege until it is revoked. */
export function postgresAllows(
  { store, user, database }: Caller,
  privilege: string,
  object: string,
  owner: string | undefined,
  isPublic = false,
): boolean {
  const builtIn = { select: 'read', insert: 'write', update: 'write', delete: 'write', usage: 'write' }[privilege]
  return store.permits(user, (grants) =>
    rolesOf(user, grants).some(
      (role) =>
        role === owner ||
        role === `pg_${builtIn}_all_data` ||
        (grants[grantKey(role, privilege, database, object)] ?? (isPublic && role === 'public')),
    ),
  )
}

export function databaseOwner({ store, database }: Caller): string | undefined {
  return store.catalog.owners?.findLast(([name]) => name === database)?.[1]
}

/** For MySQL and MongoDB, whose privileges are on everything, on a database or on a table. */
export function levelsAllow({ store, user, database }: Caller, privilege: string, table = '*'): boolean {
  const keys = [
    grantKey(user, privilege, '*', '*'),
    ...['*', table].map((one) => grantKey(user, privilege, database, one)),
  ]
  return store.permits(user, (grants) => keys.some((key) => grants[key]))
}

/** MySQL lets an account into a database in which it has any privilege. */
export function mayEnter({ store, user, database }: Caller): boolean {
  return store.permits(user, (grants) =>
    Object.entries(grants).some(([key, isGranted]) => {
      const [grantee, privilege, name] = key.split('\t')
      return isGranted && grantee === user && privilege !== 'usage' && (name === '*' || name === database)
    }),
  )
}
