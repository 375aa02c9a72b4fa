/** Where, in its data directory, each server keeps its accounts and databases. */
export const catalogFiles = { postgres: 'global/1260', mysql: 'mysql/user.ibd', mongo: '_mdb_catalog.wt' } as const
