import { useEffect, useRef } from 'react'
import { currentCluster, onFrame } from '../../../state/cluster-store.ts'
import { useColouring } from '../../../state/preferences.ts'
import { useSelection } from '../../../state/selection.ts'
import { sizeOf } from '../../../ui/size-of.ts'
import { type Layout, move, overlaps, type Rect } from '../layout/layout.ts'
import type { Regard } from '../layout/pod-filter.ts'
import { farZoom } from '../viewport/detail.ts'
import { onViewport, type Viewport, viewport } from '../viewport/viewport.ts'
import { beginDrawing, sightOf } from './canvas-view.ts'
import { drawShip, markShip, offAlpha, ringAround } from './draw-workers.ts'
import { CrowdShip } from './overview-worker.ts'
import { type Palette, readPalette } from './palette.ts'
import { cellColours, fleetZoom, type Pixels, paintBox, paintCells, paintShip, pixelOf, pixelsOf } from './pod-cells.ts'

/**
 * Far out, the pods of all machines in sight as coloured cells, painted into pixels; with `hasHulls` the ships too. Near,
 * nothing: there they are cards. Of a machine in which nothing changed nothing is painted again.
 */
export function CrowdLayer({ layout, hasHulls }: { readonly layout: Layout; readonly hasHulls: boolean }) {
  const ships = useRef<HTMLCanvasElement>(null)
  const cells = useRef<HTMLCanvasElement>(null)
  const colouring = useColouring()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the theme changes what the palette reads from the page.
  useEffect(() => {
    if (!ships.current || !cells.current) return
    const crowd = new Crowd(layout, ships.current, cells.current, hasHulls)
    const stops = [
      onViewport(() => crowd.soon('all')),
      useSelection.subscribe(() => crowd.soon('ships')),
      onFrame(() => crowd.soon('changes')),
    ]
    const resized = new ResizeObserver(() => crowd.soon('all'))
    resized.observe(cells.current)
    // The theme's colours are on the page one frame after the attribute has changed.
    const themed = requestAnimationFrame(() => crowd.readColours())
    return () => {
      for (const stop of stops) stop()
      resized.disconnect()
      cancelAnimationFrame(themed)
      crowd.stop()
    }
  }, [layout, colouring, hasHulls])
  return (
    <>
      <canvas ref={cells} className="diagram-canvas is-crowd" />
      <canvas ref={ships} className="diagram-canvas is-fleet" />
    </>
  )
}

/** The pixels that a ship is painted with. */
type Paints = { readonly cells: Uint32Array; readonly deck: number; readonly hull: number }
type Colours = { readonly palette: Palette; readonly on: Paints; readonly off: Paints }

class Crowd {
  readonly #ships: HTMLCanvasElement
  readonly #cells: HTMLCanvasElement
  readonly #hasHulls: boolean
  readonly #fleet: readonly CrowdShip[]
  readonly #wanted = new Set<'all' | 'ships' | 'changes'>()
  #inSight: readonly CrowdShip[] = []
  #regard: Regard
  #colours: Colours | undefined
  #image: ImageData | undefined
  #pixels: Pixels = { data: new Uint32Array(0), width: 0, height: 0 }
  #frame = 0

  constructor(layout: Layout, ships: HTMLCanvasElement, cells: HTMLCanvasElement, hasHulls: boolean) {
    this.#ships = ships
    this.#cells = cells
    this.#hasHulls = hasHulls
    const workers = [...layout.machines.values()].filter(({ role }) => role === 'worker')
    this.#fleet = workers.map((placed) => new CrowdShip(placed))
    this.#regard = { grouping: layout.grouping, search: '', group: undefined }
  }

  readColours(): void {
    const palette = readPalette(this.#cells)
    const { owners, shapes, deck, hull } = palette
    const dark = pixelOf(palette.seaDeep, palette.chartInk, offAlpha)
    this.#colours = {
      palette,
      on: { cells: cellColours(owners, shapes.refused, deck, false), deck: pixelOf(deck), hull: pixelOf(hull) },
      off: { cells: cellColours(owners, shapes.refused, deck, true), deck: dark, hull: dark },
    }
    this.soon('all')
  }

  soon(what: 'all' | 'ships' | 'changes'): void {
    this.#wanted.add(what)
    this.#frame ||= requestAnimationFrame(() => this.#draw())
  }

  stop(): void {
    cancelAnimationFrame(this.#frame)
  }

  #draw(): void {
    this.#frame = 0
    const view = viewport()
    if (!this.#colours || view.zoom >= farZoom) return
    const wanted = this.#wanted
    const { search, group } = useSelection.getState()
    if (search !== this.#regard.search || group !== this.#regard.group) {
      this.#regard = { ...this.#regard, search, group }
      wanted.add('all')
    }
    if (wanted.has('all')) this.#paintAll(view, this.#colours)
    else this.#paintChanges(view, this.#colours)
    if (wanted.has('all') || wanted.has('ships')) this.#drawShips(view, this.#colours.palette)
    wanted.clear()
  }

  #paintAll(view: Viewport, colours: Colours): void {
    const { width, height } = sizeOf(this.#cells)
    const context = this.#cells.getContext('2d')
    if (!context || width === 0 || height === 0) return
    if (this.#image?.width !== width || this.#image.height !== height) {
      this.#cells.width = width
      this.#cells.height = height
      this.#image = new ImageData(width, height)
      this.#pixels = { data: new Uint32Array(this.#image.data.buffer), width, height }
    } else this.#pixels.data.fill(0)
    const [cluster, sight] = [currentCluster(), sightOf(this.#cells, view)]
    this.#inSight = this.#fleet.filter(({ placed }) => overlaps(placed, sight))
    for (const ship of this.#inSight) {
      ship.follow(cluster, this.#regard)
      this.#paint(ship, view, colours)
    }
    context.putImageData(this.#image, 0, 0)
  }

  #paintChanges(view: Viewport, colours: Colours): void {
    const context = this.#cells.getContext('2d')
    if (!context || !this.#image) return
    const cluster = currentCluster()
    for (const ship of this.#inSight) {
      const { state } = ship
      if (!ship.follow(cluster, this.#regard)) continue
      if (ship.state !== state) this.#wanted.add('ships')
      const hold = pixelsOf(ship.cellsAt(view.zoom).area, view)
      paintBox(this.#pixels, hold.x, hold.y, hold.width, hold.height, 0)
      this.#paint(ship, view, colours)
      // Rounded by themselves, cells may lie a pixel beyond their ship.
      const { x, y, width, height } = pixelsOf(ship.placed, view)
      context.putImageData(this.#image, 0, 0, x, y, width + 1, height + 1)
    }
  }

  #paint(ship: CrowdShip, view: Viewport, { on, off }: Colours): void {
    const { cells, deck, hull } = ship.state === 'off' ? off : on
    if (this.#hasHulls && view.zoom < fleetZoom) paintShip(this.#pixels, pixelsOf(ship.placed, view), deck, hull)
    paintCells(this.#pixels, ship.cellsAt(view.zoom), ship.codes, cells, view)
  }

  #drawShips(view: Viewport, palette: Palette): void {
    const context = beginDrawing(this.#ships, view)
    if (!context) return
    const { zoom } = view
    if (this.#hasHulls)
      for (const { placed, state } of this.#inSight) {
        if (zoom >= fleetZoom) drawShip(context, placed, state, zoom, palette)
        markShip(context, placed, state, zoom, palette)
      }
    const selected = this.#selectedBox(zoom)
    if (selected) ringAround(context, selected, zoom, palette.accent)
  }

  #selectedBox(zoom: number): Rect | undefined {
    const { target } = useSelection.getState()
    const named = (name: string | undefined) => this.#inSight.find(({ placed }) => placed.name === name)
    if (target?.type === 'machine' && this.#hasHulls) return named(target.name)?.placed
    if (target?.type !== 'object') return undefined
    const ship = named(currentCluster().holdOf.get(target.uid))
    if (!ship) return undefined
    const { area, boxes } = ship.cellsAt(zoom)
    const box = boxes[ship.cargo.uids.indexOf(target.uid)]
    return box && move(box, area)
  }
}
