// MongoDB's accounts. One without an authentication database is valid in all of them.
import { listAt, parseJson, stringAt } from '../../apimachinery/json-value.ts'
import { levelsAllow } from '../database/access.ts'
import { type Account, type CatalogStore, grantKey, type Login } from '../database/server.ts'

export function acceptsLogin(store: CatalogStore, { user, password, authSource }: Login): boolean {
  const isLogin = ([name, secret, source = authSource]: Account): boolean =>
    name === user && secret === password && source === (authSource ?? source)
  return store.catalog.passwords.some(isLogin) || store.assumesAccount(user)
}

/** Returns false if the account exists. */
export function addUser(store: CatalogStore, user: string, password: string, source: string | undefined): boolean {
  const { passwords } = store.catalog
  if (passwords.some(([name, , other = source]) => name === user && other === source)) return false
  store.update({ passwords: [...passwords, source ? [user, password, source] : [user, password]] })
  return true
}

/** `roles` is the JSON of `db.createUser()`. A role that is not modeled ends the checks. */
export function grantRoles(store: CatalogStore, user: string, source: string, roles: string): void {
  for (const one of listAt({ roles: parseJson(roles) }, 'roles')) {
    const [role, database] = typeof one === 'string' ? [one, source] : [stringAt(one, 'role'), stringAt(one, 'db')]
    if (/^(userAdmin(AnyDatabase)?|clusterMonitor)$/.test(role)) continue
    if (!/^(read(Write)?(AnyDatabase)?|dbOwner|root)$/.test(role)) store.update({ grants: undefined })
    const privileges = /^read(AnyDatabase)?$/.test(role) ? ['read'] : ['read', 'write']
    store.setGrants(
      privileges.map((privilege) => grantKey(user, privilege, /Any|root/.test(role) ? '*' : database, '*')),
    )
  }
}

export function mayRun(store: CatalogStore, user: string, database: string, command: string): boolean {
  const isWrite = /^(insert|update|delete|findAndModify|create|drop)/.test(command)
  return levelsAllow({ store, user, database }, isWrite ? 'write' : 'read')
}
