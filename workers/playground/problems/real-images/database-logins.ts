// A stand-in never logs in to its database, so its variables are compared with those that created the accounts.

import { factsOf, shortRepository } from '#workers/well-known/image-facts.ts'
import type { LoginFault } from '../causes/real-images.ts'
import { because } from '../causes/table.ts'
import { type Defined, type Remark, variablesOf } from '../settings/containers-of-apps.ts'

type Variables = ReadonlyMap<string, string | undefined>
type Login = Readonly<Record<'host' | 'user' | 'password' | 'database', { name: string; value: string } | undefined>>
/** A password is undefined if it is unknown, or not asked for. */
type Accounts = {
  readonly users: ReadonlyMap<string, string | undefined>
  readonly databases: readonly string[] | undefined
}

const databaseUrl =
  /^(?:jdbc:)?(?:postgres(?:ql)?|mysql|mariadb|mongodb)[\w+]*:\/\/(?:([^:@/]+):([^@/]*)@)?([\w.-]+)(?::\d+)?(?:\/([\w-]+))?/

export function* loginNotes(defined: Defined): Iterable<Remark> {
  const { survey, app, container } = defined
  const given = variablesOf(defined)
  if (!given) return
  // `_FILE` and a URL replace a variable.
  const isReplaced = [...given.keys()].some((name) => /_FILE$|^ME_CONFIG_MONGODB_URL$|_EXTRA$/.test(name))
  const defaults = Object.entries((!isReplaced && !container.command && factsOf(container.image ?? '').defaults) || {})
  for (const login of loginsIn(new Map([...defaults, ...given]))) {
    const { host } = login
    const service = host && survey.serviceAt(host.value, app.namespace)
    const [server] = service ? survey.selectedBy(service) : []
    const [database] = server?.spec.containers ?? []
    // An init script, a command or a Job may create more.
    const isPlain =
      server &&
      database &&
      server !== app &&
      !database.command &&
      !database.volumeMounts?.some(({ mountPath }) => mountPath.includes('initdb'))
    const hasJob = survey.apps.some(
      (one) => one !== app && one.namespace === server?.namespace && one.object.kind === 'Job',
    )
    const variables = isPlain && !hasJob && variablesOf({ survey, app: server, container: database })
    const accounts = variables && accountsOf(shortRepository(database.image ?? ''), variables)
    const type = accounts ? loginFault(login, accounts) : host && !service && !given.has(host.name) && 'host'
    const setting = type && login[type]
    if (setting)
      yield {
        ...because('database-login', {
          workload: app.name,
          server: server?.name ?? '',
          type,
          variable: setting.name,
          value: type === 'password' ? '' : setting.value,
          isDefault: !given.has(setting.name),
        }),
        field: 'env',
      }
  }
}

/** One for each URL, and for each prefix such as `DB_` that has a host. */
export function loginsIn(variables: Variables): Login[] {
  return [...variables].flatMap(([name, value = '']) => {
    const [, user, password, host, database] = databaseUrl.exec(value) ?? []
    const prefix = new RegExp(`^(.*?)(${host ? 'URL|URI' : 'HOST|HOSTNAME|SERVER'})$`).exec(name)?.[1]
    if (!host && (!prefix || !value)) return []
    const read = (inUrl: string | undefined, ...suffixes: string[]) => {
      if (inUrl !== undefined) return /[%$]/.test(inUrl) ? undefined : { name, value: inUrl }
      const found = prefix ? suffixes.map((suffix) => prefix + suffix).find((one) => variables.has(one)) : undefined
      const text = found && variables.get(found)
      return found && text ? { name: found, value: text } : undefined
    }
    return {
      host: { name, value: host ?? value.replace(/:\d+$/, '') },
      user: read(user, 'USER', 'USERNAME', 'ADMINUSERNAME'),
      password: read(password, 'PASSWORD', 'PASS', 'ADMINPASSWORD'),
      database: value.includes('createDatabaseIfNotExist') ? undefined : read(database, 'NAME', 'DATABASE', 'DB'),
    }
  })
}

/** What the entrypoint of an official image creates. Undefined if a value that decides it is unknown. */
export function accountsOf(repository: string, variables: Variables): Accounts | undefined {
  const own = [...variables].filter(([name]) => /^(MYSQL|MARIADB|POSTGRES|MONGO_INITDB)_/.test(name))
  if (own.some(([name, value]) => value === undefined || name.endsWith('_FILE'))) return undefined
  if (repository === 'postgres') {
    const user = variables.get('POSTGRES_USER') || 'postgres'
    const password =
      variables.get('POSTGRES_HOST_AUTH_METHOD') === 'trust' ? undefined : variables.get('POSTGRES_PASSWORD')
    return { users: new Map([[user, password]]), databases: [variables.get('POSTGRES_DB') || user, 'postgres'] }
  }
  if (repository === 'mongo') {
    const user = variables.get('MONGO_INITDB_ROOT_USERNAME')
    return { users: new Map(user ? [[user, variables.get('MONGO_INITDB_ROOT_PASSWORD')]] : []), databases: undefined }
  }
  if (repository !== 'mysql' && repository !== 'mariadb') return undefined
  const read = (name: string) =>
    (repository === 'mariadb' && variables.get(`MARIADB_${name}`)) || variables.get(`MYSQL_${name}`)
  const [user, password] = [read('USER'), read('PASSWORD')]
  return {
    users: new Map([['root', read('ROOT_PASSWORD')], ...(user && password ? [[user, password] as const] : [])]),
    databases: [read('DATABASE') ?? '', 'mysql'],
  }
}

export function loginFault(
  { user, password, database }: Login,
  { users, databases }: Accounts,
): LoginFault | undefined {
  if (user && !users.has(user.value)) return 'user'
  const expected = user && users.get(user.value)
  // An entrypoint's shell may drop a final newline, which has a warning of its own.
  if (password && expected !== undefined && expected.trimEnd() !== password.value.trimEnd()) return 'password'
  return database && databases && !databases.includes(database.value) ? 'database' : undefined
}
