// What the page may show and do. Features ask for a capability, and never for the mode.
//
// Several modes hold at once, such as a lesson that is a diagnosis and is shown on a learning platform. Each capability lists the modes
// that allow it, and needs all that hold. So a new mode allows nothing, and a new capability is off wherever its author did not look.

export type Mode =
  /** Exactly one of these five holds. */
  | 'playground'
  | 'lesson'
  | 'puzzle'
  /** A puzzle whose rounds list their moves. */
  | 'board'
  | 'exam'
  /** Finding a fault is the task. */
  | 'diagnosis'
  /** A task without a hidden fault, which a suggested fix would solve. */
  | 'challenge'
  /** A cause could answer the step's open prediction. */
  | 'prediction'
  /** The step's prediction is open, and the problems are its premise. */
  | 'informed-prediction'
  /** Only the terminal and the instructions are shown. */
  | 'concealed'
  /** A first lesson, with few controls. */
  | 'basic'
  | 'talk'
  | 'stage'
  /** An image or a clip is being exported. */
  | 'picture'
  /** The widget in another page. */
  | 'figure'
  /** A lesson in another site's frame. */
  | 'platform'
  /** A SCORM package, which offers only its assignment. */
  | 'package'

/** The user works on a cluster, and nothing about it is withheld. */
const working = ['playground', 'lesson', 'puzzle', 'basic', 'platform', 'package', 'stage'] as const
const predictions = ['prediction', 'informed-prediction'] as const
const questions = ['diagnosis', 'challenge', ...predictions] as const
const shown = ['talk', 'picture', 'figure'] as const
const visible = [...working, ...questions, ...shown] as const
/** No instructions lead the user. */
const unguided = ['playground', 'platform', 'stage', 'picture', 'figure'] as const

const allowedIn = {
  /** Run the actions of the table. */
  act: [...working, ...questions, 'figure'],
  /** Drag a pod, which shows the scheduler's verdicts. */
  placePods: [...working, 'informed-prediction', 'figure'],
  /** Add a worker or an object from the diagram. */
  extendCluster: ['playground', 'platform', 'stage'],
  /** Switch between Cluster and Application in the bar. Applying an application then opens its view. */
  switchPictures: ['playground', 'platform', 'stage'],
  /** Repeat the run with another value. */
  experiment: ['playground', 'lesson', 'platform', 'package', 'stage'],
  /** Open the editor, the Inspector, the Browser or a terminal tab for an action. */
  openPanels: [...working, ...questions],
  undo: [...working, ...questions, 'concealed', 'picture'],
  controlTime: [...visible, 'concealed'],
  /** Open a panel from the menu of panels. */
  choosePanels: [...visible, 'concealed'],
  /** Use the page's keyboard shortcuts and the palette. */
  pressShortcuts: [...working, ...questions, 'concealed', 'picture'],
  /** Send a letter that is typed on the picture or the page's background to the terminal. */
  redirectTyping: ['playground', 'lesson', 'exam', 'basic', 'platform', 'package', ...questions, 'concealed'],
  openCatalog: [
    'playground',
    'lesson',
    'puzzle',
    'board',
    'exam',
    'basic',
    'package',
    'stage',
    ...questions,
    'concealed',
    'talk',
    'picture',
  ],
  /** Keep the address and the browser's history true to the place. */
  writeAddress: [
    'playground',
    'lesson',
    'puzzle',
    'board',
    'exam',
    'basic',
    'package',
    'stage',
    ...questions,
    'concealed',
    'talk',
  ],
  /** Leave a lesson or a view for the playground's diagram. */
  openPlayground: ['playground', 'lesson', 'puzzle', 'board', 'exam', 'basic', 'stage', ...questions, 'concealed'],
  /** Create, open, share and present clusters. */
  manageSessions: ['playground', 'lesson', 'puzzle', 'basic', 'stage', ...questions, 'concealed', 'talk', 'picture'],

  /** See the cluster's state anywhere but in the terminal. */
  seeCluster: [...visible, 'board'],
  /** See whether generated requests succeed. */
  seeTraffic: [...visible, 'board', 'concealed'],
  /** Leave the requests to the timeline and the Clients card, without a strip under the diagram. */
  omitTrafficStrip: ['playground', 'platform'],
  /** See what points at a fault: the trace, status messages, a node's verdict, and repairs. */
  seeClues: [...working, ...shown, ...predictions, 'challenge'],
  /** See taints, labels and each object's main setting on the diagram. */
  seeSettings: [...working, 'board', ...shown, ...predictions],
  /** See why something fails: problems, reasons and fixes. */
  seeCauses: [...working, 'board', ...shown, 'informed-prediction'],
  /** See the calls of a command that has no story, which end where it failed. */
  seeCommands: ['playground', 'lesson', 'basic', 'platform', 'package', 'stage', ...shown],
  /** See a view's rules and a container's contents, from which the next event follows. */
  seeRules: [...working, ...shown, 'diagnosis', 'challenge'],
  /** See the cluster's facts and Apply's effect in the editor. */
  seeEditorHints: [...working, ...shown],
  /** See the timeline, Compare and the diagram's display settings. */
  seeAdvancedControls: ['playground', 'lesson', 'puzzle', 'platform', 'package', 'stage', ...questions, ...shown],
  /** Be offered something else to do: examples, lessons, set-up commands and other views. */
  seeSuggestions: unguided,

  /** Go through a story with Back and Next. */
  stepThroughStories: unguided,
  /** Draw a rollout's calls on the diagram, because no text refers to the rollout's view. */
  followStoryViews: unguided,
  /** Shorten the stories that this user has already seen. */
  shortenStories: [...working, ...questions],
} as const satisfies Record<string, readonly Mode[]>

export type Capability = keyof typeof allowedIn

export const capabilities = Object.keys(allowedIn) as readonly Capability[]

export function isAllowed(capability: Capability, modes: readonly Mode[]): boolean {
  const allowing: readonly Mode[] = allowedIn[capability]
  return modes.length > 0 && modes.every((mode) => allowing.includes(mode))
}
