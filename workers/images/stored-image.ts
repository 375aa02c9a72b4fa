import type { Image } from '../protocols/cri.ts'

/** The config part of an OCI image configuration. */
export type ImageConfig = {
  readonly Entrypoint?: readonly string[]
  readonly Cmd?: readonly string[]
  readonly Env?: readonly string[]
  readonly WorkingDir?: string
  readonly User?: string
  readonly ExposedPorts?: Readonly<Record<string, unknown>>
}

export type StoredImage = Image & { readonly repository: string; readonly config: ImageConfig }
