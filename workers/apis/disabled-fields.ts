// The fields of feature gates that are off. The API server knows them, and drops them without a warning. Like the
// dropDisabledFields functions in pkg/api and pkg/registry. The editor's schema reads the table too.
import table from './disabled-fields.json' with { type: 'json' }

/** By type. A field leaves the table when its gate is turned on. */
export const disabledFields: Readonly<Record<string, readonly string[]>> = table
