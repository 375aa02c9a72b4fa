// How an answer is shown: as JSON objects, or as the Accept header asks for it (negotiation.ts).
// Like apiserver/pkg/endpoints/handlers/response.go.
import type { KubeList, KubeObject } from '../../../apimachinery/object.ts'
import { type Conversion, conversionOf, type Kind } from '../../../apis/define-kind.ts'
import type { Server } from '../server.ts'
import { takesJson } from './media-types.ts'
import type { ShownKind } from './negotiation.ts'
import type { RequestContext } from './request-context.ts'

export type Representation = {
  object(object: KubeObject): unknown
  list(list: KubeList): unknown
  /** One object of a watch; `isFirst` until one was sent. */
  watched(object: KubeObject, isFirst: boolean): unknown
  /** Whether objects go out just as they are. */
  readonly isPlain: boolean
}

const negotiation = () => import('./negotiation.ts')

export function representationOf(server: Server, kind: Kind, context: RequestContext): Representation {
  const shown = acceptedForm(server, kind, context)
  const conversion = conversionOf(kind)
  const inVersion = conversion ? converted(shown, conversion, kind.custom !== undefined) : shown
  return context.shownLater?.(inVersion) ?? inVersion
}

/** How the client wants objects that are in the version it asked for. */
export function acceptedForm(server: Server, kind: ShownKind, context: RequestContext): Representation {
  if (takesJson(context.request.headers['accept'])) return plain
  return server.parts.need(negotiation).acceptedRepresentation(kind, context, () => server.host.clock.unixMs())
}

export const plain: Representation = {
  object: (object) => object,
  list: (list) => ({ ...list, items: list.items.map(withoutType) }),
  watched: (object) => object,
  isPlain: true,
}

/** Objects are shown in the version that was asked for. Lists of a custom kind say it of each, and always how they go on. */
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

/** The items of a list don't say what they are: the list does. */
function withoutType({ apiVersion: _apiVersion, kind: _kind, ...rest }: KubeObject): KubeObject {
  return rest
}
