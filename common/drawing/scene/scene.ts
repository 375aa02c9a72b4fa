// The content of a picture, as plain data. The types allow only the lines and the nesting of the notation in ../README.md.
import type { Target } from '#workers/contract/target.ts'
import type { Box, Point } from '../drawing.ts'

/** An element's health, drawn in green, amber, red and gray. */
export type Health = 'ok' | 'pending' | 'failed' | 'ended'
/** A health with its word, so that color is never the only cue. */
export type State = { readonly health: Health; readonly word: string }

/** A bar that is filled to `share`. `mark` is a share too. */
export type Gauge = { readonly share: number; readonly mark?: number | undefined; readonly health?: Health | undefined }
/** A line in a container's panel, such as a probe's result or a file. */
export type Reading = {
  readonly text: string
  readonly notes?: readonly string[]
  readonly health?: Health | undefined
  readonly gauge?: Gauge
  readonly isAbsent?: boolean
}

type Common = {
  /** An ID that is unique in the scene and stable from one scene to the next. */
  readonly id: string
  readonly name: string
  /** The element's kind, in the reader's language. */
  readonly noun: string
  readonly state?: State | undefined
  /** Short facts, most important first, because a small shape shows fewer. */
  readonly facts?: readonly string[]
  /** Whether the element is missing, deleted or not running yet. */
  readonly isAbsent?: boolean
  /** The target that a click on the element selects. */
  readonly target?: Target | undefined
  /** The element's turn where a page reveals a new result step by step, counted from 0. */
  readonly revealStep?: number
}

/**
 * The background of text. `inner` is the inside of a component, `emphasized` what decides a result, and `current` and `earlier`
 * are stored entries. `row` is only a line above a table's row. A number is the index of a series in a bar.
 */
export type Plate =
  | 'neutral'
  | 'inner'
  | 'failed'
  | 'emphasized'
  | 'outlined'
  | 'absent'
  | 'document'
  | 'row'
  | 'current'
  | 'earlier'
  | number

/** `hue` is the index of the owning workload's color. An element without one is gray. */
type Owned = { readonly hue?: number | undefined; readonly isEarlierRevision?: boolean }

export type Machine = Common & {
  readonly type: 'machine'
  readonly form: 'hull' | 'building' | 'laptop'
  /** The width of a hull's label. The name, state and facts are stacked within it, so that traffic can cross the rest. */
  readonly labelWidth?: number
  /** In a detailed ship, the box on deck for the node's components, and the box inside the hull. The layout sets both. */
  readonly componentBox?: Box
  readonly interiorBox?: Box
  /** Whether a building has only a low plinth for its name. */
  readonly isSmall?: boolean
  /** What the scheduler weighs, drawn beside the name. `capacityBoxes` has the room for it. */
  readonly capacity?: { readonly tags: readonly string[]; readonly meters: readonly Meter[] }
}
/** The shares of a resource that are requested, and that one more pod adds. */
export type Meter = { readonly label: string; readonly used: number; readonly added: number; readonly isTaken: boolean }
export type Component = Common & { readonly type: 'component'; readonly parent?: Machine; readonly isActing?: boolean }
/** An API object. A pod is drawn as one until a kubelet starts it. */
export type ObjectElement = Common &
  Owned & {
    readonly type: 'object'
    readonly kind: string
    readonly replicas?: { readonly ready: number; readonly wanted: number }
    /** The lines to draw in the place of `facts`, where a layout has fitted those to the box. */
    readonly rows?: readonly string[]
    /** A gauge beside the first fact. */
    readonly gauge?: Gauge
    /** The node that the scheduler has chosen. */
    readonly stamp?: string | undefined
    /** It is drawn small, with only this text, which may be empty. */
    readonly tag?: string
    /** Tab stops at it although it is small, because it is on no card. */
    readonly isTabStop?: boolean
  }
export type Container = {
  readonly name: string
  readonly image: string
  /** A word for an init container, a sidecar or a stand-in. */
  readonly role?: string | undefined
  /** Its image is not simulated. */
  readonly isStandIn?: boolean
  readonly phase: 'waiting' | 'running' | 'completed' | 'crashed'
  /** Undefined while the container is ready. */
  readonly state?: State | undefined
}
export type Pod = Common &
  Owned & {
    readonly type: 'pod'
    readonly parent?: Machine
    readonly containers: readonly Container[]
    /** It is drawn as a cell with only this text, which may be empty. */
    readonly tag?: string
    /** Texts after the pod's name. Only those that fit whole are drawn. */
    readonly header?: readonly string[]
    /** A line below the containers of a large pod. It has as many of these as fit whole. */
    readonly footer?: readonly string[]
  }
/** A container as an element of its own: inside a detailed pod, or outside any pod. */
export type ContainerDetail = Common &
  Owned & {
    readonly type: 'container'
    readonly parent: Pod | Machine
    readonly phase: Container['phase']
    /** The readings, most important first. */
    readonly readings?: readonly Reading[]
  }
export type Image = Common & Owned & { readonly type: 'image'; readonly parent?: Machine }
export type Disk = Common & {
  readonly type: 'disk'
  readonly parent?: Machine | Pod | undefined
  /** It is drawn small, with only this text beside it. */
  readonly tag?: string
}
export type People = Common & { readonly type: 'people' }
/** A rule that is applied to passing traffic, such as a Service's DNAT rule or a NetworkPolicy. */
export type Rule = Common & { readonly type: 'rule'; readonly parent?: Machine }
/** Several elements that one line ends in. Traffic can end only in a group of pods. */
export type Group = Common & {
  readonly type: 'group'
  readonly parent?: Machine | undefined
  /** Lines along its lower edge, which count what it holds. */
  readonly footer?: readonly string[]
  /** A card of the Application view: the pods of a workload or a Service, several workloads, an object, or a host outside the cluster. */
  readonly card?: 'pods' | 'folded' | 'object' | 'outside'
  /** Its pods run an image that is not simulated. */
  readonly isStandIn?: boolean
  /** A background in the place of the dotted outline. */
  readonly plate?: Plate
}

/** Text without a shape, held in `name`: a remark about a neighboring element, or the point where traffic ends. */
export type Note = Common & {
  readonly type: 'note'
  readonly health?: Health | undefined
  readonly isStrong?: boolean
  readonly isCentered?: boolean
  /** Keeps the words clear of a line that ends at its left. */
  readonly indent?: number
  /** Starts with the icon of its health. */
  readonly hasSign?: boolean
  /** One line on a plate, for the edge of a card. */
  readonly isBadge?: boolean
  /** Starts with a bar. */
  readonly gauge?: Gauge | undefined
}

/** Events over time. Points are relative to the box, and `y` is the middle of a lane. A bar without `health` is still to come. */
export type Timeline = Common & {
  readonly type: 'timeline'
  readonly bars: readonly (Point & { readonly width: number; readonly health: Health | undefined })[]
  readonly marks: readonly (Point & { readonly health: Health; readonly isBreak: boolean })[]
  readonly ticks: readonly Point[]
  readonly words: readonly (Point & {
    readonly text: string
    readonly anchor: 'start' | 'middle' | 'end'
    readonly maxWidth?: number
    readonly isStrong?: boolean
  })[]
}

/** What a part of a chart stands for. `own` has the subject's color, and `bound` is a request, a target or a rollout's bound. */
export type ChartStyle =
  | ('succeeded' | 'failed' | 'own' | 'earlier' | 'waiting' | 'impaired')
  | ('line' | 'own-line' | 'thin-line' | 'other-run' | 'bound' | 'limit')
  | ('axis' | 'grid' | 'guide' | 'action' | 'decision' | 'cross' | 'bracket')
/** Quantities over time. Its paths and words are relative to the box. */
export type Chart = Common & {
  readonly type: 'chart'
  readonly hue: number | undefined
  readonly paths: readonly { readonly style: ChartStyle; readonly d: string }[]
  readonly words: readonly (Point & {
    readonly text: string
    readonly anchor?: 'start' | 'middle' | 'end'
    readonly font?: 'note' | 'word' | 'name'
    readonly isOnArea?: boolean
    readonly health?: Health | undefined
    readonly maxWidth?: number
  })[]
}

/** One line of a text block: `strong` in bold, then `text`, and `aside` at the right edge. */
export type TextRow = {
  readonly strong?: string | undefined
  readonly text?: string | undefined
  readonly aside?: string | undefined
  /** Draws `strong` as large as a name. */
  readonly isTitle?: boolean
  readonly isStruck?: boolean
  /** The color of `strong`. */
  readonly health?: Health | undefined
  readonly sign?: Health | 'leader' | undefined
}
/** Text that `textBlock` has fitted to a box. `name` and `facts` have all of it, for tooltips and screen readers. */
export type TextBlock = Common & {
  readonly type: 'text'
  readonly rows: readonly TextRow[]
  readonly isCentered?: boolean
  readonly plate?: Plate | undefined
}
/** A test that a request or a node goes through. It has no `result` until it is reached. */
export type Check = Common & { readonly type: 'check'; readonly result: Health | undefined }
export type BarCell = {
  /** Relative to the bar. */
  readonly x: number
  readonly width: number
  readonly text?: string
  readonly plate?: Plate
  readonly tooltip?: string | undefined
  /** The `targetKey` of what a click on the cell selects. */
  readonly targetKey?: string
}
/** Cells side by side, such as the entries of a log, the parts of a score, or a legend. */
export type Bar = Common & { readonly type: 'bar'; readonly parent?: Machine; readonly cells: readonly BarCell[] }

export type SceneElement =
  | Machine
  | Component
  | ObjectElement
  | Pod
  | ContainerDetail
  | Image
  | Disk
  | People
  | Rule
  | Group
  | Note
  | Timeline
  | Chart
  | TextBlock
  | Check
  | Bar

type LineBase<From extends SceneElement, To extends SceneElement> = {
  readonly from: From
  readonly to: To
  readonly label: string
}

export type Call = LineBase<Component | Pod | Group | Machine, Component | Pod | Group | Machine | ContainerDetail> & {
  readonly type: 'call'
  readonly isActive?: boolean
  readonly hasFailed?: boolean
  /** Where a picture follows calls over time: the result of the latest. A policy has dropped `pending` ones. */
  readonly outcome?: 'ok' | 'pending' | 'failed' | undefined
}
export type Traffic = LineBase<People | Machine | Pod | Rule | Group, Machine | Pod | Rule | Group | Note> & {
  readonly type: 'traffic'
  /**
   * `failed` traffic fails at its destination, `lost` traffic before it, and `failing` traffic further on. With `mixed`, only some
   * requests fail.
   */
  readonly outcome: 'ok' | 'pending' | 'failing' | 'failed' | 'lost' | 'mixed' | 'not-taken'
}
/** A reference to an object. `label` is a verb, and `detail` says where or how, such as a mount's path. */
export type Reference = LineBase<
  ObjectElement | Pod | Component | ContainerDetail | Group | Machine,
  People | ObjectElement | Pod | Image | Disk | Rule | Group
> & {
  readonly type: 'reference'
  readonly detail?: string | undefined
}

/** Leads from one step of a procedure to the next. It has no description, because the reading order says the same. */
export type Step = LineBase<SceneElement, SceneElement> & { readonly type: 'step'; readonly isActive: boolean }

export type Line = Call | Traffic | Reference | Step

/** The elements are in reading order. */
export type Scene = { readonly elements: readonly SceneElement[]; readonly lines: readonly Line[] }
