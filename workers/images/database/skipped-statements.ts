// The statements of a start-up script that a server cannot run. They are reported, and the catalog records what they may have
// changed, so that no later login is rejected for lack of them.
import type { Host } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import type { CatalogStore } from './server.ts'

/** A dump has thousands of statements. */
const maxReported = 20
const maxRemembered = 200
const changesPassword =
  /\bidentified\s+(by|with)\b|\b(alter\s+(user|role)|create\s+(user|role))\s.*\b(password|login|rename)\b|\bset\s+password\b|\brename\s+user\b|(create|add|update)User|changeUserPassword/is
const changesNames = /\b(create|drop)\s+(database|user|role|group)\b|\balter\s+database\s.*\brename\b/is
/** These run code that is not read, or change an account without naming it. */
const changesAnything =
  /^(\\!|\\password|system\s|load\(|set\s+password\s*=|alter\s+(user|role)\s+(current_\w+|session_user|user\(\)).*\b(password|identified)\b|(update|(insert|replace)\s+into)\s+(`?mysql`?\.`?user|pg_authid)\b|update\s+user\s+set\s+(host|authentication_string|plugin)\b)/is

const changesTables = /^(CREATE|ALTER TABLE|INSERT|UPDATE|DELETE|COPY) /
const keepsData = /\bowner\s+to\b|\b(en|dis)able\s+keys\b/i
const changesPrivileges = /\b(grant|revoke|owner|role|user|schema|authorization)\b/i
/** It may create tables of its own, but gives nobody a privilege on the user's. */
const extension = /^create\s+extension\b/i
const runsCode = /^(do|call|execute|rename|\\if)\b|\\gexec$|\brename\s+to\b/i

export class SkippedStatements {
  readonly #host: Host
  readonly #store: CatalogStore
  readonly #log: (text: string) => void
  readonly #summaries = new Set<string>()

  constructor(host: Host, store: CatalogStore, log: (text: string) => void) {
    this.#host = host
    this.#store = store
    this.#log = log
  }

  /** While this holds, an error cannot follow from something that was skipped. */
  get isEmpty(): boolean {
    return this.#summaries.size === 0 && !this.#store.catalog.hasUnreadScripts
  }

  /** `summary` is the statement without its values, such as `CREATE TABLE items`. */
  add(summary: string, query: string): void {
    if (this.#summaries.size === 0) this.#host.trace.reportCause({ type: 'skipped-init-statement', statement: summary })
    if (!this.#summaries.has(summary) && this.#summaries.add(summary).size <= maxReported)
      reportNoEffect(this.#host, `The statement ${summary}`, this.#log)
    const isData = /^(insert|copy)/i.test(query)
    if (changesAnything.test(query)) this.#markUncertain(() => true)
    else if (!isData && changesPassword.test(query)) this.#markUncertain((user) => query.includes(user))
    else if (!isData && changesNames.test(query)) this.#markUncertain(() => false)
    if (extension.test(query)) this.#store.update({ hasUnreadScripts: true })
    else if (!isData && changesPrivileges.test(query)) this.#store.update({ grants: undefined })
    const { skipped = [] } = this.#store.catalog
    const isRemembered = changesTables.test(summary) && !keepsData.test(query)
    if (runsCode.test(query) || skipped.length >= maxRemembered) this.#markUnread()
    if (isRemembered && skipped.length < maxRemembered && !skipped.includes(summary))
      this.#store.update({ skipped: [...skipped, summary] })
  }

  /** For a script, or a part of one, that was not read. */
  addUnread(description: string): void {
    reportNoEffect(this.#host, description, this.#log)
    this.#markUnread()
    this.#markUncertain(() => true)
  }

  reportRest(): void {
    const count = this.#summaries.size - maxReported
    if (count > 0) reportNoEffect(this.#host, `Each of ${count} more statements in the init scripts`, this.#log)
  }

  #markUnread(): void {
    this.#store.update({ hasUnreadScripts: true, grants: undefined })
  }

  #markUncertain(isAffected: (user: string) => boolean): void {
    const { passwords, uncertainUsers = [] } = this.#store.catalog
    const users = new Set([...uncertainUsers, ...passwords.map(([user]) => user).filter(isAffected)])
    this.#store.update({
      hasSkippedAccounts: true,
      grants: undefined,
      ...(users.size > 0 && { uncertainUsers: [...users] }),
    })
  }
}
