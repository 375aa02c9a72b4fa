// Between the MongoDB model and guest/mongosh, which runs a client's scripts in the server's JavaScript engine.

export type Script = {
  readonly code: string
  readonly database: string
  readonly env: Readonly<Record<string, string>>
  readonly printsResult: boolean
  /** The `mongo` shell of releases before 6.0, which prints values differently. */
  readonly isLegacy: boolean
  readonly version: string
  readonly seed: number
}

export type StoredCollection = { readonly database: string; readonly name: string; readonly bytes: number }

export type ShellCalls = {
  /** Fails if the command needs a login or a role. */
  authorize(command: string, database: string): void
  logIn(user: string, password: string, database: string): boolean
  /** Returns false if the simulation cannot create the account. `roles` is JSON. */
  createUser(user: string, password: string, database: string, roles: string): boolean
  listCollections(): StoredCollection[]
  /** '' stands for no collection, also when it is written. */
  readCollection(database: string, name: string): string
  writeCollection(database: string, name: string, text: string): void
  /** Fails, except in an init script. */
  unsupported(feature: string): void
  /** `error` is '' after a success, and `exitCode` is -1 unless the script quits. */
  finish(database: string, error: string, exitCode: number, resultType: string): void
}
