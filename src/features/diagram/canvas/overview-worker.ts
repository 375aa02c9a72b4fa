import type { ReadonlyMirror } from '../../../state/cluster-store.ts'
import { type Cargo, cargoOf, colourOf } from '../layout/groups.ts'
import type { PlacedMachine } from '../layout/layout.ts'
import { isDimmed, type Regard } from '../layout/pod-filter.ts'
import { type ShipState, shipStateOf } from './draw-workers.ts'
import { type Cells, cellsOf, codeOf, fleetZoom, stateOf, systemOwner } from './pod-cells.ts'

/** What is painted of a ship from afar, kept ready: to move the chart, nothing has to be looked up. */
export class CrowdShip {
  readonly placed: PlacedMachine
  state: ShipState = 'fine'
  cargo: Cargo = { uids: [], groups: [] }
  /** One byte a place. */
  codes = new Uint8Array(0)
  #version: number | undefined
  #regard: Regard | undefined
  #holdCells: Cells | undefined
  #deckCells: Cells | undefined

  constructor(placed: PlacedMachine) {
    this.placed = placed
  }

  /** Reads the ship anew if it may look other than before, or `regard` is another object, and says whether it did. */
  follow(cluster: ReadonlyMirror, regard: Regard): boolean {
    const { name } = this.placed
    const version = cluster.holdVersions.get(name)
    if (version === this.#version && regard === this.#regard) return false
    this.#version = version
    this.#regard = regard
    this.#holdCells = this.#deckCells = undefined
    this.state = shipStateOf(cluster.machines.get(name), cluster.objects.get(cluster.nodes.get(name) ?? '')?.node)
    this.cargo = cargoOf(cluster, regard.grouping, cluster.holds.get(name) ?? [])
    this.codes = new Uint8Array(this.cargo.uids.map((uid) => codeAt(cluster, regard, uid)))
    return true
  }

  cellsAt(zoom: number): Cells {
    if (zoom < fleetZoom) {
      this.#deckCells ??= cellsOf(this.placed, this.cargo, zoom)
      return this.#deckCells
    }
    this.#holdCells ??= cellsOf(this.placed, this.cargo, zoom)
    return this.#holdCells
  }
}

function codeAt(cluster: ReadonlyMirror, regard: Regard, uid: string): number {
  const object = cluster.objects.get(uid)
  if (!object?.pod) return 0
  const owner = colourOf(cluster, regard.grouping, object) ?? systemOwner
  return codeOf(owner, stateOf(object.pod.look), isDimmed(cluster, regard, uid))
}
