// What can be selected.

export type Target =
  | { readonly type: 'object'; readonly uid: string }
  | { readonly type: 'component'; readonly id: string }
  | { readonly type: 'machine'; readonly name: string }
  | { readonly type: 'message'; readonly id: number }
