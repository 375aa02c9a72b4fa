import type { Ingress } from '../../apis/networking/types.ts'

export type Backend = {
  readonly name: string
  /** A number or a name. */
  readonly port: number | string
  readonly field: string
}

/** The Services that an Ingress names. */
export function backendsOf({ spec }: Ingress): Backend[] {
  const rules = (spec?.rules ?? []).flatMap(({ http }, rule) =>
    (http?.paths ?? []).map(({ backend }, path) => ({
      backend,
      field: `spec.rules[${rule}].http.paths[${path}].backend`,
    })),
  )
  return [...rules, { backend: spec?.defaultBackend, field: 'spec.defaultBackend' }].flatMap(({ backend, field }) => {
    const service = backend?.service
    return service
      ? { name: service.name, port: service.port?.number ?? service.port?.name ?? '', field: `${field}.service` }
      : []
  })
}
