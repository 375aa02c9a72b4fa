export type ObjectName = {
  readonly uid: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
}
