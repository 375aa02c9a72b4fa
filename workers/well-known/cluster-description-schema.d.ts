/** The part of JSON Schema that `cluster-description.ts` validates. `title` completes the error "X must be …". */
export type Schema = {
  readonly type?: string | readonly string[]
  readonly title?: string
  readonly enum?: readonly (string | boolean)[]
  readonly pattern?: string
  readonly minimum?: number
  readonly maximum?: number
  readonly items?: Schema
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly propertyNames?: Schema
  readonly additionalProperties?: Schema | false
}

export const clusterDescriptionSchema: Schema
