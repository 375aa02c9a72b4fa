// Reads GRANT, REVOKE and FLUSH PRIVILEGES. Unlike the real servers: a privilege on a column counts for its whole table, and
// MySQL's accounts of one name share their privileges.
import { noRows, type Reply, type Session } from './server.ts'

const grant =
  /^(?:grant\s+(.+?)\s+to|revoke\s+(?:(?:grant|admin)\s+option\s+for\s+)?(.+?)\s+from)\s+(.+?)(?:\s+(?:with\s+(?:grant|admin)\s+option|cascade|restrict))?$/is
const postgresPrivilege =
  /^(all( privileges)?|select|insert|update|delete|truncate|references|trigger|maintain|create|connect|temp(orary)?|execute|usage)$/
const mysqlPrivilege =
  /^(all( privileges)?|alter( routine)?|create( (role|routine|tablespace|temporary tables|user|view))?|delete|drop( role)?|event|execute|file|grant option|index|insert|lock tables|process|references|reload|replication (client|slave)|select|show (databases|view)|shutdown|super|trigger|update|usage|\w+_admin)$/
const postgresObject =
  /^(?:(database|schema|table|sequence|all\s+(?:tables|sequences|functions)\s+in\s+schema)\s+)?((?:"[^"]+"|[\w.]|,\s*)+)$/i
const mysqlObject = /^(?:table\s+)?(?:\*\.\*|(?:(?:`[^`]+`|\w+)\.)?(?:\*|`[^`]+`|\w+))$/i
const postgresRole = /^("[^"]+"|\w+)$/
const mysqlAccount = /^('[^']*'|"[^"]*"|`[^`]*`|\w+)(?:\s*@\s*('[^']*'|"[^"]*"|`[^`]*`|[\w.]+))?$/
const builtInRole = /^(public|current_user|current_role|session_user|pg_\w+)$/i

const uncheckedCaveat =
  'Privileges have no effect on this server, because the simulation has not read all that set them up: every account can use every table.'

export type Grant = {
  readonly isPostgres: boolean
  readonly isGranted: boolean
  readonly hasGrantOption: boolean
  readonly grantees: readonly string[]
  readonly privileges: readonly string[]
  /** Such as `table` or `all tables`, or `role` for a membership. */
  readonly kind: string
  /** Each name with its qualifiers. */
  readonly objects: readonly (readonly string[])[]
}

/** Undefined for other statements, and for forms that are not understood. */
export function readGrant(
  query: string,
  isPostgres: boolean,
  { store, majorVersion }: Session,
): Grant | Reply | undefined {
  if (!isPostgres && /^flush\s+privileges$/i.test(query)) return { ...noRows, affected: 0, tag: 'FLUSH' }
  const [, granted, revoked, grantees] = grant.exec(query) ?? []
  if (!grantees) return undefined
  const [what = '', object] = (granted ?? revoked ?? '').split(/\s+on\s+/i)
  const accounts = listOf(object ? grantees : `${what},${grantees}`).map((one) =>
    (isPostgres ? postgresRole : mysqlAccount).exec(one),
  )
  const privileges = listOf(
    what
      .toLowerCase()
      .replace(/\(.*?\)/gs, '')
      .replace(/\s+/g, ' '),
  )
  const isUnderstood = object
    ? (isPostgres ? postgresObject : mysqlObject).test(object) &&
      privileges.every((one) => (isPostgres ? postgresPrivilege : mysqlPrivilege).test(one))
    : isPostgres
  if (!isUnderstood || accounts.includes(null)) return undefined
  const { passwords, databases, grants } = store.catalog
  if (!grants) return { ...noRows, affected: 0, tag: granted ? 'GRANT' : 'REVOKE', caveat: uncheckedCaveat }
  const nameOf = (text = ''): string =>
    /^['"`]/.test(text) ? text.slice(1, -1) : isPostgres ? text.toLowerCase() : text
  for (const account of accounts) {
    const [name, host] = [nameOf(account?.[1]), nameOf(account?.[2] ?? '%').toLowerCase()]
    const isKnown = passwords.some(([user, , scope = '%']) => user === name && (scope === host || name === 'root'))
    if (isKnown || builtInRole.test(name)) continue
    if (isPostgres) return { error: `ERROR:  role "${name}" does not exist` }
    return granted && majorVersion >= 8
      ? { error: 'ERROR 1410 (42000): You are not allowed to create a user with GRANT' }
      : undefined
  }
  const [, kind = 'table', names] = (isPostgres && postgresObject.exec(object ?? '')) || []
  const objects = names ? listOf(names) : []
  const missing =
    /^database$/i.test(kind) && objects.map(nameOf).find((name) => name !== 'template0' && !databases.includes(name))
  if (missing) return { error: `ERROR:  database "${missing}" does not exist` }
  const targets = object ? (isPostgres ? objects : [object.replace(/^table\s+/i, '')]) : listOf(what)
  // Neither of these takes away the privilege on the table.
  const isPartial = revoked && /\(|\boption\s+for\b/i.test(query)
  return {
    isPostgres,
    isGranted: granted !== undefined,
    hasGrantOption: /\bwith\s+(grant|admin)\s+option$/i.test(query),
    grantees: accounts.slice(object ? 0 : targets.length).map((account) => nameOf(account?.[1])),
    privileges: isPartial ? [] : object ? privileges : ['member'],
    kind: object ? (objects[0]?.endsWith('_seq') ? 'sequence' : kind).toLowerCase().split(/\s+/, 2).join(' ') : 'role',
    objects: targets.map((one) => one.match(/"[^"]+"|`[^`]+`|[^.]+/g)?.map(nameOf) ?? []),
  }
}

function listOf(text: string): string[] {
  return text.split(',').map((one) => one.trim())
}
