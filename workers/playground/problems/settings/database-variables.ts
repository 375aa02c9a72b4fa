// A near miss of a variable that a database's entrypoint reads. The names are from docker-entrypoint.sh in docker-library/postgres,
// docker-library/mysql and docker-library/mongo.
import { editDistance } from '#workers/lib/edit-distance.ts'
import { shortRepository } from '#workers/well-known/image-facts.ts'
import { because } from '../causes/table.ts'
import { type Defined, type Remark, variablesOf } from './containers-of-apps.ts'

const entrypointVariables: ReadonlyMap<string, readonly string[]> = new Map([
  ['mongo', ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD', 'MONGO_INITDB_DATABASE']],
  ['mysql', ['MYSQL_ROOT_PASSWORD', 'MYSQL_USER', 'MYSQL_PASSWORD', 'MYSQL_DATABASE']],
  ['postgres', ['POSTGRES_USER', 'POSTGRES_PASSWORD', 'POSTGRES_DB']],
])

export function* databaseVariableRemarks(defined: Defined): Iterable<Remark> {
  const { image = '', command, args = [], volumeMounts } = defined.container
  const known = entrypointVariables.get(shortRepository(image))
  // A script may read any variable.
  if (
    !known ||
    command ||
    /sh$/.test(args[0] ?? '') ||
    volumeMounts?.some(({ mountPath }) => mountPath.includes('initdb'))
  )
    return
  const names = [...(variablesOf(defined)?.keys() ?? [])].map((name) => name.replace(/_FILE$/, ''))
  for (const meant of known.filter((name) => !names.includes(name))) {
    // POSTGRES_TZ is two edits from POSTGRES_DB.
    const variable = names.find((name) => editDistance(name, meant, 2) <= (meant.length > 12 ? 2 : 1))
    if (variable) return yield { ...because('misspelled-variable', { image, variable, meant }), field: 'env' }
  }
}
