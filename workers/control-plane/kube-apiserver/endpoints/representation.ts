// Selects the representation of a response: plain JSON objects, or what the Accept header asks for (see
// negotiation.ts). Like apiserver/pkg/endpoints/handlers/response.go.
import { type Conversion, conversionOf, type Kind } from '#workers/apis/define-kind.ts'
import type { Server } from '../server.ts'
import { takesJson } from './media-types.ts'
import type { ShownKind } from './negotiation.ts'
import { plain, type Representation } from './plain-representation.ts'
import type { RequestContext } from './request-context.ts'

const negotiation = () => import('./negotiation.ts')

export function representationOf(server: Server, kind: Kind, context: RequestContext): Representation {
  const shown = acceptedForm(server, kind, context)
  const conversion = conversionOf(kind)
  const inVersion = conversion ? converted(shown, conversion, kind.custom !== undefined) : shown
  return context.shownLater?.(inVersion) ?? inVersion
}

/** The representation for objects that are already in the requested API version. */
export function acceptedForm(server: Server, kind: ShownKind, context: RequestContext): Representation {
  if (takesJson(context.request.headers['accept'])) return plain
  return server.parts.need(negotiation).acceptedRepresentation(kind, context, () => server.host.clock.unixMs())
}

/**
 * Converts objects to the requested version. A custom resource list keeps each item's type, and always has `continue`.
 */
function converted(shown: Representation, { fromStorage }: Conversion, isCustom: boolean): Representation {
  return {
    object: (object) => shown.object(fromStorage(object)),
    list: (list) => {
      const items = list.items.map(fromStorage)
      if (!shown.isPlain || !isCustom) return shown.list({ ...list, items })
      return { ...list, metadata: { continue: '', ...list.metadata }, items }
    },
    watched: (object, isFirst) => shown.watched(fromStorage(object), isFirst),
    isPlain: false,
  }
}
