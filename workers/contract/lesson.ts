// Lessons as the player and the runner see them: files are read and variables are filled in.

/** English, and Korean if the lesson has it. */
export type Localized = { readonly en: string; readonly ko?: string }
/** Markdown, and the directory of the lesson that its relative links start from. */
export type LessonText = Localized & { readonly directory: string }
/** `name` is the script's file, or its place in index.json. */
export type LessonScript = { readonly name: string; readonly text: string }

export type ExamDomain = 'troubleshooting' | 'architecture' | 'networking' | 'workloads' | 'storage'

export type Quiz = {
  readonly question: LessonText
  readonly choices: readonly Localized[]
  /** Indexes of the correct choices. */
  readonly answers: readonly number[]
  readonly explanation: LessonText | undefined
}

/** The introduction, a step or the closing page. */
export type LessonPage = {
  readonly type: 'intro' | 'step' | 'finish'
  readonly title: Localized | undefined
  readonly text: LessonText
  /** Run out of sight when the page opens, in this order. */
  readonly setUp: readonly LessonScript[]
  /** Runs after `setUp`. The replay of a troubleshooting lesson starts here. */
  readonly fault: LessonScript | undefined
  /** Typed into the learner's terminal when the page opens. */
  readonly foreground: string | undefined
  readonly verify: LessonScript | undefined
  /** The text's `{{exec}}` blocks. */
  readonly commands: string | undefined
  readonly solution: string | undefined
  readonly wrong: readonly LessonScript[]
  readonly hints: readonly LessonText[]
  readonly quizzes: readonly Quiz[]
  /** `worker-1`, `worker-1/kubelet`, `etcd` or `Pod/web`. */
  readonly focus: readonly string[]
  /** The name of the view to show. */
  readonly view?: string | undefined
  readonly notes: LessonText | undefined
  readonly explanation: LessonText | undefined
}

/** The machines that a lesson runs on. */
export type LessonCluster = {
  readonly preset: string
  readonly workers: number
  /** Killercoda's layout: the machines are `controlplane` and `node01`. */
  readonly isKillercoda: boolean
  /** The machine on which the terminal and the scripts run as root; undefined for the user on the laptop. */
  readonly login: string | undefined
}

export type Lesson = {
  readonly id: string
  readonly seed: number
  readonly title: Localized
  readonly description: Localized
  readonly minutes: number | undefined
  /** Whether index.json has the `wheelhouse` key. */
  readonly isNative: boolean
  readonly isTroubleshooting: boolean
  /** Set for a task of the mock exam. */
  readonly domain: ExamDomain | undefined
  readonly cluster: LessonCluster
  /** The backend that index.json asks for, if another one stands in for it. */
  readonly replacedBackend: string | undefined
  readonly variables: Readonly<Record<string, string>>
  /** Scripts that install the assets, each on its machine. */
  readonly assets: readonly (LessonScript & { readonly machine: string })[]
  readonly pages: readonly LessonPage[]
}

export type SetUpProblem = {
  readonly script: string
  /** `unsupported`: it needs something that Wheelhouse lacks. `failed`: a nonzero exit code. */
  readonly type: 'unsupported' | 'failed'
  readonly message: string
}

export type SetUpResult = {
  readonly problems: readonly SetUpProblem[]
  /** Virtual time at which the page's fault script started. */
  readonly faultAtMs: number | undefined
  readonly readyAtMs: number
}

export type Condition = { readonly text: Localized; readonly isMet: boolean; readonly weight: number }

export type CheckResult = {
  readonly isPassed: boolean
  /** From 0 to 1. */
  readonly score: number
  /** Empty if the script does not call `check`. */
  readonly conditions: readonly Condition[]
  /** The end of the script's output, or else its commands, if it failed without naming a condition. */
  readonly detail: string
  /** What the script needed that the simulation lacks. If it did not pass, the answer is then unknown and not wrong. */
  readonly needs?: readonly string[]
}

export type LessonApi = {
  /** Runs the hidden scripts of a page as fast as possible. The first page also installs the assets. */
  setUpPage(lesson: Lesson, page: number): Promise<SetUpResult>
  /** Runs a page's check. One that fails is repeated for up to `patienceMs` of virtual time. */
  checkPage(lesson: Lesson, page: number, patienceMs: number): Promise<CheckResult>
}
