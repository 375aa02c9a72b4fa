// app, and app:NAMESPACE. The map reads from left to right: entries, what they route to, and what those depend on.
import { type ReactNode, useEffect, useMemo } from 'react'
import { ReactFlowProvider } from 'reactflow'
import type { AppCard } from '../../../../workers/contract/view-models/app.ts'
import { useSelection } from '../../../state/selection.ts'
import { classNames } from '../../../ui/class-names.ts'
import { useStage } from '../kit/stage.tsx'
import type { Size } from '../kit/use-size.ts'
import { useViewText } from '../kit/use-view-text.ts'
import type { ViewDefinition, ViewProps } from '../kit/view-definition.ts'
import { useViewScale } from '../kit/view-scale.ts'
import { podFailures } from '../traffic/requests.ts'
import { trafficText } from '../traffic/text.ts'
import { AppActions } from './app-actions.tsx'
import { drawnCards, standingArrows } from './drawn-cards.ts'
import { layOutList, layOutMap, zoomToFit } from './layout.ts'
import { MapCanvas, margin, roomIn } from './map-canvas.tsx'
import { useMapState } from './map-store.ts'
import { movingRequests } from './moving-requests.ts'
import { SideColumn } from './side-column.tsx'
import { appText } from './text.ts'
import { type MapGraph, useMapGraph } from './use-map-graph.ts'
import './app.css'

export const appView: ViewDefinition<'app'> = { Body: AppBody, Actions: AppActions }

/** The same as the container query in app.css. */
const maxListWidth = 560
const sideWidth = 310
const footerHeight = 26
/** The side column opens by itself if the map then has at least this zoom. */
const readableZoom = 0.92

function AppBody(props: ViewProps<'app'>): ReactNode {
  const { model, atMs, traffic, problems = [] } = props
  const text = useViewText(appText)
  const { causes } = useViewText(trafficText)
  const cards = drawnCards(model, problems)
  const graph = useMapGraph(cards, standingArrows(model.arrows, cards))
  const { pane, size, scale, isList, isSideOpen, placement } = useArrangement(graph)

  const selectedUid = useSelection(({ target }) => (target?.type === 'object' ? target.uid : ''))
  const search = useMapState((state) => state.search.trim().toLowerCase())
  const partsOf = ({ object, services, rows, badges }: Pick<AppCard, 'object' | 'services' | 'rows' | 'badges'>) => [
    object,
    ...services,
    ...rows,
    ...badges,
  ]
  const selected = model.cards.find((card) =>
    [card.object, ...card.services].some(({ uid }) => uid !== '' && uid === selectedUid),
  )
  const matches = search
    ? cards
        .filter((card) =>
          [...partsOf(card).map(({ kind, name }) => `${kind} ${name}`), ...card.details]
            .join('\n')
            .toLowerCase()
            .includes(search),
        )
        .map(({ id }) => id)
    : undefined
  const failures = podFailures(traffic, atMs)
  const nameOf = (id: string): string => id.replace(/\/.*\//, ' ')
  const drawn = cards.map((card) => ({
    card,
    arrows: model.arrows
      .filter(({ from }) => from === card.id)
      .map(
        ({ type, to, reasons }) =>
          `${text.arrow[type](card.object.name, nameOf(to))}${reasons.length > 0 ? ` (${reasons.join(', ')})` : ''}`,
      ),
    failures: Object.fromEntries(
      card.pods.flatMap(({ uid }) => {
        const cause = failures.get(uid)
        return cause ? [[uid, causes[cause]]] : []
      }),
    ),
  }))
  return (
    // React Flow computes in screen px, so the map undoes the scale of the view and zooms instead.
    <div className={classNames('map', isList && 'is-list')} style={isList ? undefined : { ...pane, scale: 1 / scale }}>
      <div className="map-main">
        {cards.length === 0 ? (
          <div className="view-empty">
            <strong>{text.empty}</strong>
            <span>{text.emptyHint}</span>
          </div>
        ) : (
          <ReactFlowProvider key={String(isList)}>
            <MapCanvas
              cards={drawn}
              arrows={model.arrows}
              messages={movingRequests(model, traffic, placement)}
              placement={placement}
              size={size}
              maxFitZoom={isList ? 1 : scale * 1.1}
              isList={isList}
              selected={selected?.id ?? ''}
              matches={matches}
            />
          </ReactFlowProvider>
        )}
        <p className="sr-only" role="status">
          {matches && text.found(matches.length)}
        </p>
      </div>
      <div
        className="map-side"
        hidden={!isSideOpen}
        style={isList ? undefined : { width: sideWidth, zoom: sideScaleOf(scale) }}
      >
        <SideColumn {...props} />
      </div>
    </div>
  )
}

/** A laptop's pane needs the room more than larger text. */
function sideScaleOf(scale: number): number {
  return Math.max(1, scale / 1.25)
}

function useArrangement({ nodes, edges }: MapGraph) {
  const stage = useStage()
  const scale = useViewScale()
  const isSideChosen = useMapState((state) => state.isSideChosen)
  const isList = stage.width <= maxListWidth
  const arrangement = useMemo(() => {
    const pane: Size = { width: stage.width * scale, height: stage.height * scale }
    if (isList) {
      const placement = layOutList(nodes, edges, stage.width - 2 * margin.x)
      const size = { width: stage.width, height: placement.height + 2 * margin.y }
      return { pane, size, placement, isSideOpen: true }
    }
    const arrange = (isSideOpen: boolean) => {
      const width = pane.width - (isSideOpen ? sideWidth * sideScaleOf(scale) : 0)
      const size = { width, height: pane.height - footerHeight }
      const room = roomIn(size)
      const placement = layOutMap(nodes, edges, { width: room.width / scale, height: room.height / scale })
      return { pane, size, placement, isSideOpen, zoom: zoomToFit(placement, room) }
    }
    const preferred = arrange(isSideChosen ?? true)
    return isSideChosen !== undefined || preferred.zoom >= readableZoom ? preferred : arrange(false)
  }, [nodes, edges, stage.width, stage.height, scale, isList, isSideChosen])
  const { isSideOpen } = arrangement
  useEffect(() => useMapState.setState({ isSideOpen }), [isSideOpen])
  return { ...arrangement, scale, isList }
}
