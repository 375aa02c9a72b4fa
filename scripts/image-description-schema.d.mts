export const imageDescriptionSchema: {
  readonly properties: {
    readonly images: { readonly items: { readonly properties: Readonly<Record<string, unknown>> } }
  }
}
