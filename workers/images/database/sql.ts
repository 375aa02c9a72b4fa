// What the SQL servers do with a statement. Constant SELECTs, databases and accounts need no engine, and tables/ handles tables.
// Any other statement is either certainly invalid, or unsupported.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { attempt } from '../../os/fs/errno.ts'
import { dirname } from '../../os/fs/path.ts'
import { readGrant } from './privileges.ts'
import type { Account, Catalog, CatalogStore, Reply, Session } from './server.ts'
import { excerpt, openConditionalComments, unbalancedToken } from './statements.ts'

export type SqlDialect = {
  readonly name: 'postgres' | 'mysql'
  /** The words that can start a statement, joined by `|`. */
  readonly verbs: string
  /** Names a column that has no alias. */
  columnOf(expression: string): string
  /** `near` is '' at the end of the statement. */
  syntaxError(near: string): string
  existsError(kind: 'database' | 'role', name: string): string
  missingError(kind: 'database' | 'role', name: string): string
}

/** The words that can follow CREATE, in either dialect. */
const objectKinds =
  /^(access|aggregate|algorithm|cast|collation|constraint|conversion|database|default|definer|domain|event|extension|external|foreign|fulltext|function|global|group|index|json|language|library|local|logfile|masking|materialized|operator|or|policy|procedural|procedure|publication|recursive|resource|role|rule|schema|sequence|server|spatial|sql|statistics|subscription|table|tablespace|temp|temporary|text|transform|trigger|trusted|type|undo|unique|unlogged|user|view)$/i

export function runSql(statement: string, dialect: SqlDialect, session: Session): Reply | Promise<Reply> {
  const near = invalidToken(statement, dialect) ?? misplacedToken(statement, dialect, session)
  if (near !== undefined) return { error: dialect.syntaxError(near) }
  const query = dialect.name === 'mysql' ? openConditionalComments(statement) : statement
  const { store, user, functions } = session
  const reply =
    select(query, functions, dialect) ?? (store.mayAdminister(user) ? administer(query, dialect, session) : undefined)
  if (reply) return reply
  const grant = readGrant(query, dialect.name === 'postgres', session)
  if (!grant) return runWithEngine(query, dialect, session)
  if (!('privileges' in grant)) return grant
  return session.host.load(() => import('./tables/apply-grant.ts')).then(({ applyGrant }) => applyGrant(grant, session))
}

async function runWithEngine(query: string, { name }: SqlDialect, session: Session): Promise<Reply> {
  const { host, store } = session
  const { runOnTables } = await host.load(() => import('./tables/run.ts'))
  const reply = (await runOnTables(query, name === 'postgres', session)) ?? { gap: summarize(query) }
  const skipped = skippedStatement(query, store.catalog)
  if ('gap' in reply) return unsupported(query, reply.gap)
  if (store.isInitializing) {
    if (!('error' in reply) || reply.isSyntaxError || store.skipped?.isEmpty) return reply
    // The error may follow from any statement that was skipped, so it does not stop the container.
    host.stdio.stderr(`${reply.error}\n`)
    if (!skipped && !store.catalog.hasUnreadScripts)
      host.trace.reportCause({ type: 'ignored-init-error', error: reply.error })
    return { ...reply, unsupported: summarize(query) }
  }
  if (skipped && !('error' in reply))
    return { ...reply, caveat: `An init script's ${skipped} was skipped, so the result may differ.` }
  const isMissing = 'error' in reply && /does not exist|\(42S[02]2\)|foreign key|not-null/.test(reply.error)
  if (!isMissing || !(skipped ?? store.catalog.hasUnreadScripts)) return reply
  return unsupported(
    query,
    'this SQL',
    `An init script's ${skipped ?? 'code'} was skipped, which may cause: ${reply.error}`,
  )
}

const supported =
  'Supported: the common forms of CREATE TABLE, INSERT, SELECT, UPDATE, DELETE and DROP TABLE; as the superuser, CREATE and DROP of databases and users'

function unsupported(query: string, feature: string, hint = supported): Reply {
  return { error: notSupported(`ERROR: ${feature}`, hint), unsupported: summarize(query) }
}

/** A skipped statement on an object that the query names. */
function skippedStatement(query: string, { skipped = [] }: Catalog): string | undefined {
  const words = new Set(skipped[0] && query.toLowerCase().match(/\w+/g))
  return skipped.find(
    (one) => !/^CREATE (USER|ROLE|DATABASE) /.test(one) && words.has(/\w+$/.exec(one.toLowerCase())?.[0] ?? ''),
  )
}

function invalidToken(query: string, { name, verbs }: SqlDialect): string | undefined {
  // The client's own commands, and MySQL's conditional comments.
  if (/^(\\|\/\*!)/.test(query)) return undefined
  const [, verb = '', kind = ''] = /^[\s(]*(\w+|\S)\s*(\w*)/.exec(query) ?? []
  if (!verbs.split('|').includes(verb.toLowerCase())) return verb
  if (/^create$/i.test(verb) && kind !== '' && !objectKinds.test(kind)) return kind
  return unbalancedToken(query, name)
}

/** What can follow the name in CREATE or DROP. */
const firstOption = {
  postgres:
    /^([(,]|(no)?(superuser|createdb|createrole|createuser|inherit|login|replication|bypassrls)|connection(_limit)?|(un)?encrypted|password|valid|in|role|admin|user|sysid|owner|template|encoding|strategy|locale|location|\w+_\w+|tablespace|oid)$/i,
  mysql:
    /^([@,(]|default|char(acter|set)?|collate|encryption|identified|require|password|account|comment|attribute|\w+_\w+)$/i,
}

/** The syntax errors of the statements that need no engine. */
function misplacedToken(query: string, { name }: SqlDialect, { majorVersion }: Session): string | undefined {
  const isMysql = name === 'mysql'
  if (query.includes('/*!') || query.includes('\\')) return undefined
  if (/^select\b/i.test(query) && query.endsWith(',')) return ''
  if (/^select[\s\d,]*,\s*,/i.test(query)) return ','
  if (isMysql && majorVersion >= 8 && /^grant\b/i.test(query)) return /\bidentified\s+by\b/i.exec(query)?.[0]
  const [, verb = '', noun = '', , quote, , plain = '', rest = ''] = administration.exec(query) ?? []
  if (!/^(create|drop)$/i.test(verb) || /^(if|mapping|u)$/i.test(plain) || (!isMysql && /^schema$/i.test(noun)))
    return undefined
  if (!isMysql && quote && quote !== '"') return quote === '`' ? quote : /'.*?'/.exec(query)?.[0]
  if (isMysql && quote === "'" && /^(database|schema)$/i.test(noun)) return query.slice(query.indexOf(quote))
  // The name goes on after a doubled quote, or with a letter outside of ASCII.
  if (rest.startsWith(quote ?? '$') || /^\P{ASCII}/u.test(rest)) return undefined
  const options = rest.replace(/^\s*(with\b\s*)?/i, '')
  const token = /^(\w+|.)/.exec(options)?.[0]
  if (token === undefined || firstOption[name].test(token)) return undefined
  return isMysql ? options.replace(/\s.*/s, '') : token
}

/** The verb and the object, such as `CREATE TABLE items`, or else the beginning. It never holds a value, which could be a password. */
export function summarize(query: string): string {
  const text = query.slice(0, 300).replace(/[`"]/g, '')
  const [, head, name] =
    /^((?:create|alter|drop)\s+(?:or\s+replace\s+)?(?:(?:unique|temp\w*|unlogged|materialized)\s+)?\w+|insert\s+into|delete\s+from|update|copy)\s+(?:if\s+(?:not\s+)?exists\s+|only\s+)?'?([\w.]+)/i.exec(
      text,
    ) ?? []
  if (head) return `${head.replace(/\s+/g, ' ').toUpperCase()} ${name}`
  return excerpt(query)
}

function select(query: string, functions: Session['functions'], { columnOf }: SqlDialect): Reply | undefined {
  const items = /^select\s+(.+)$/is.exec(query)?.[1]?.match(/(?:'[^']*'|[^,'])+/g) ?? []
  const columns: string[] = []
  const row: string[] = []
  const numeric: boolean[] = []
  for (const item of items) {
    const [, expression = '', alias] = /^(.*?)(?:\sas\s+(\w+))?$/is.exec(item.trim()) ?? []
    const text = expression.trim()
    const value = /^-?\d+$/.test(text)
      ? text
      : Object.hasOwn(functions, text.toLowerCase())
        ? functions[text.toLowerCase()]
        : /^'((?:[^']|'')*)'$/.exec(text)?.[1]?.replaceAll("''", "'")
    if (value === undefined) return undefined
    columns.push(alias ?? columnOf(text))
    row.push(value)
    numeric.push(value === text)
  }
  return items.length > 0 ? { columns, numeric, rows: [row] } : undefined
}

const administration =
  /^(create|alter|drop)\s+(database|schema|user|role)\s+(if\s+(?:not\s+)?exists\s+)?(?:(["'`])(.*?)\4|([\w$]+))(.*)$/is
/** Keywords in the place of a name, and built-in objects that the catalog does not list. */
const implicitName =
  /^(all|current_role|current_user|session_user|character|charset|collate|default|encryption|read|template0|pg_\w+)$/i
const passwordClause = /\b(?:password|identified\s+(?:with\s+\S+\s+)?by)\s+(['"])((?:(?!\1).|\1\1)*)\1/is

/** Undefined for other statements, and for forms whose effect on a login the catalog cannot hold. */
function administer(query: string, dialect: SqlDialect, session: Session): Reply | undefined {
  const { store } = session
  const [, action = '', object = '', condition, , quoted, plain = '', rest = ''] = administration.exec(query) ?? []
  const isPostgres = dialect.name === 'postgres'
  const [verb, noun] = [action.toUpperCase(), object.toUpperCase()]
  if (verb === '' || noun === (isPostgres ? 'SCHEMA' : 'ROLE') || /^\s*(for\b|if\b|,)/i.test(rest)) return undefined
  const name = quoted ?? (isPostgres ? plain.toLowerCase() : plain)
  if (verb === 'ALTER' && implicitName.test(name)) return undefined
  const { catalog } = store
  const kind = noun === 'USER' || noun === 'ROLE' ? 'role' : 'database'
  const host = isPostgres ? undefined : /^\s*@\s*['"`]?([^\s'"`]+)/.exec(rest)?.[1]?.toLowerCase()
  const scope = host === '%' ? undefined : host
  // The image creates root for localhost too. The catalog lists that account only once its password differs.
  const hasAccount =
    catalog.passwords.some((one) => one[0] === name && one[2] === scope) || (name === 'root' && scope === 'localhost')
  const exists = kind === 'role' ? hasAccount : catalog.databases.includes(name)
  const done = {
    columns: [],
    rows: [],
    tag: `${verb} ${kind.toUpperCase()}`,
    affected: Number(verb === 'CREATE' && kind === 'database'),
  }
  const isRedundant = verb === 'CREATE' ? exists : !exists
  // A data directory of an earlier release does not record the hosts of MySQL's accounts.
  const isOtherAccount = !isPostgres && kind === 'role' && (isRedundant || verb === 'DROP')
  if (isRedundant && condition) return done
  if (isOtherAccount || (isRedundant && catalog.hasSkippedAccounts)) return undefined
  if (isRedundant) return { error: (exists ? dialect.existsError : dialect.missingError)(kind, name) }
  const change =
    kind === 'role'
      ? changeAccount(catalog, verb, noun, name, scope, rest)
      : changeDatabase(session, verb, name, isPostgres ? rest : '')
  if (change) store.update(change)
  if (change && isPostgres && kind === 'role') {
    const kept = (catalog.roleOptions ?? []).filter(([role]) => verb === 'ALTER' || role !== name)
    const options = rest.replace(passwordClause, '').toLowerCase().match(/\w+/g) ?? []
    store.update({ roleOptions: [...kept, ...options.map((option) => [name, option] as const)] })
  }
  if (change && !isPostgres && kind === 'role' && name === 'root' && scope === undefined) keepLocalRoot(store, catalog)
  // Only the first account of a list, and the first password of an account, is stored.
  if (!isPostgres && kind === 'role' && /,|\bretain\b/i.test(rest.replace(passwordClause, ''))) return undefined
  if (change && verb === 'DROP' && (isPostgres || kind === 'role')) forgetGrants(store, kind === 'role' ? 0 : 2, name)
  if (change && isPostgres && /\b(role|group|admin|user)\b/i.test(rest.replace(passwordClause, '')))
    store.update({ grants: undefined })
  return change && done
}

/** `field` is the position of `name` in a key. */
function forgetGrants(store: CatalogStore, field: number, name: string): void {
  const { grants } = store.catalog
  const kept = Object.entries(grants ?? {}).filter(([key]) => key.split('\t')[field] !== name)
  if (grants) store.update({ grants: Object.fromEntries(kept) })
}

/** A new password for 'root'@'%' leaves that of 'root'@'localhost' as it was. */
function keepLocalRoot(store: CatalogStore, { passwords: before }: Catalog): void {
  const roots = before.filter(([name]) => name === 'root')
  if (roots[0] && !roots.some((one) => one[2] === 'localhost'))
    store.update({ passwords: [...store.catalog.passwords, ['root', roots[0][1], 'localhost']] })
}

function changeDatabase(session: Session, verb: string, name: string, options: string): Partial<Catalog> | undefined {
  if (verb === 'ALTER') return undefined
  const { fs } = session.host
  const { databases, owners } = session.store.catalog
  const file = session.tableFile(name)
  if (verb === 'DROP') {
    if (name) attempt(() => (fs.access(file) ? fs.removeAll(dirname(file)) : fs.rmdir(dirname(file))))
    return {
      databases: databases.filter((one) => one !== name),
      ...(owners && { owners: owners.filter(([one]) => one !== name) }),
    }
  }
  attempt(() => fs.mkdir(dirname(file), { recursive: true }))
  const [owner, template = 'template1'] = ['owner', 'template'].map((key) => {
    const [, quoted, plain] = new RegExp(`\\b${key}[\\s=]+(?:["'](.*?)["']|(\\w+))`, 'i').exec(options) ?? []
    return quoted ?? plain?.toLowerCase()
  })
  if (fs.access(session.tableFile(template)))
    attempt(() => {
      fs.mkdir(dirname(file), { recursive: true })
      fs.copyFile(session.tableFile(template), file)
    })
  return { databases: [...databases, name], ...(owner ? { owners: [...(owners ?? []), [name, owner]] } : {}) }
}

function changeAccount(
  { passwords }: Catalog,
  verb: string,
  noun: string,
  name: string,
  scope: string | undefined,
  rest: string,
): Partial<Catalog> | undefined {
  if (verb === 'DROP') return { passwords: passwords.filter(([one]) => one !== name) }
  const [, quote = "'", given] = passwordClause.exec(rest) ?? []
  const password = given?.replaceAll(quote + quote, quote)
  const attributes = rest.replace(passwordClause, '')
  const isHashed = /^(md5[\da-f]{32}|SCRAM-SHA-256\$.*)$/.test(password ?? '')
  const hasEscape = password?.includes('\\')
  if (isHashed || hasEscape || /\b(nologin|identified|password)\b/i.test(attributes)) return undefined
  const account: Account = scope === undefined ? [name, password ?? ''] : [name, password ?? '', scope]
  if (verb === 'CREATE')
    return noun === 'USER' || /\blogin\b/i.test(attributes) ? { passwords: [...passwords, account] } : undefined
  if (password === undefined) return undefined
  const old = passwords.find((one) => one[0] === name && one[2] === scope)
  return { passwords: old ? passwords.map((one) => (one === old ? account : one)) : [...passwords, account] }
}
