// The Kubernetes CEL environment: the standard library, cel-go's string extension and apiserver/pkg/cel/library. Schemas add
// their own types.
import { Environment } from '@marcbachmann/cel-js'
import { addAddresses } from './address-library.ts'
import { addAuthorizer } from './authorizer-library.ts'
import { addConversions } from './conversion-library.ts'
import { addFormats } from './format-library.ts'
import { addLists } from './list-library.ts'
import { addOptionals } from './optional-library.ts'
import { addQuantities } from './quantity-library.ts'
import { addSemver } from './semver-library.ts'
import { addStrings } from './string-library.ts'
import { addTwoVariableMacros } from './two-variable-macros.ts'
import { addUrls } from './url-library.ts'

const libraries = [
  ...[addStrings, addLists, addTwoVariableMacros, addUrls, addAddresses],
  ...[addConversions, addOptionals],
  ...[addQuantities, addSemver, addFormats, addAuthorizer],
]

let base: Environment | undefined

/** A new environment, to declare variables and types in. */
export function newCelEnvironment(): Environment {
  base ??= completeEnvironment()
  return base.clone()
}

function completeEnvironment(): Environment {
  const environment = new Environment({ enableOptionalTypes: true, homogeneousAggregateLiterals: false })
  for (const add of libraries) add(environment)
  // Protobuf messages can be compared with null, and the result is always false.
  for (const type of ['Duration', 'Timestamp'])
    environment.registerOperator(`google.protobuf.${type} == null`, () => false)
  return environment
}
