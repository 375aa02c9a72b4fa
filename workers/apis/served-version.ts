// Kinds that are stored as another version or group. They convert each object and delegate to the stored kind.
import type { KubeObject } from '../apimachinery/object.ts'
import type { Conversion, KindImplementation, Strategy } from './define-kind.ts'

type Implementation = Pick<KindImplementation<KubeObject>, 'strategy' | 'status' | 'columns' | 'conversion'>

/** Wraps the implementation of the stored kind in a conversion. */
export function servedVersion(stored: Implementation, conversion: Conversion): Implementation {
  const { status } = stored
  return {
    strategy: convertedStrategy(stored.strategy, conversion),
    status: status && { strategy: convertedStrategy(status.strategy, conversion) },
    columns: stored.columns.map((column) => ({
      ...column,
      cell: (object, nowMs) => column.cell(conversion.toStorage(object), nowMs),
    })),
    conversion,
  }
}

function convertedStrategy(
  strategy: Strategy<KubeObject>,
  { fromStorage, toStorage }: Conversion,
): Strategy<KubeObject> {
  const { prepareForCreate, prepareForUpdate, warnings } = strategy
  return {
    ...strategy,
    ...(prepareForCreate && { prepareForCreate: (object) => fromStorage(prepareForCreate(toStorage(object))) }),
    ...(prepareForUpdate && {
      prepareForUpdate: (object, old, now) => fromStorage(prepareForUpdate(toStorage(object), toStorage(old), now)),
    }),
    validate: (object) => strategy.validate(toStorage(object)),
    validateUpdate: (object, old) => strategy.validateUpdate(toStorage(object), toStorage(old)),
    ...(warnings && { warnings: (object, old) => warnings(toStorage(object), old && toStorage(old)) }),
  }
}
