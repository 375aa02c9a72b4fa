// Decides which edition of a built-in lesson stored work belongs to. Invariant: every script in the result comes from the site's
// own editions. The work only selects among them, and an assignment's release limits that choice.
import type { AttemptRun } from '#workers/contract/homework.ts'
import type { Lesson, LessonPage } from '#workers/contract/lesson.ts'
import { lessonTopology } from '../lesson-topology.ts'
import { samePage } from '../step-name.ts'
import { compareReleases } from './compare-releases.ts'
import { firstRelease, hasSetUp, lastCheck } from './recorded-scripts.ts'

/** What is known about an attempt, an assignment or a hand-in. */
export type StoredWork = {
  /** The release in the assignment's link. */
  readonly assignedRelease?: string | undefined
  /** The ID that an attempt stores. */
  readonly edition?: string | undefined
  readonly revision?: number | undefined
  readonly run?: AttemptRun | undefined
  /** The latest release that can have begun the work, for when its run is lost. */
  readonly latestRelease?: string | undefined
}

/** Ends the current check where an earlier edition runs it, so that the recording does not point to the current edition. */
const currentCheckSuffix = '\n# current edition\n'

export function pickEdition({ earlierEditions, ...current }: Lesson, work: StoredWork): Lesson {
  if (!earlierEditions) return current
  const { assignedRelease, run } = work
  const all = [current, ...earlierEditions]
  const assigned = assignedRelease === undefined ? all : assignedEditions(all, assignedRelease)
  const named = prefer(assigned, ({ edition }) => edition?.id === work.edition)
  const candidates = nearestFirst(
    prefer(named, ({ revision }) => revision === work.revision),
    run ? firstRelease(run) : work.latestRelease,
  )
  // Set-ups outweigh checks, because a replay cannot get past a different one.
  const fit = (lesson: Lesson): number =>
    run?.setUps.reduce(
      (sum, _, page) => sum + 1000 * Number(hasSetUp(run, lesson, page)) + Number(lastCheck(run, lesson, page) >= 0),
      0,
    ) ?? 0
  const base = bestOf(candidates, fit) ?? current
  const pages = base.pages.map((page, index) => {
    // Before 1.1, an attempt went on with the scripts of whichever release opened it.
    const peers = [base, ...candidates.filter((one) => samePage(base, index, one) === index)]
    const setUpBy = (run && peers.find((one) => hasSetUp(run, one, index))) ?? base
    const checkedBy = (run && bestOf([setUpBy, ...peers], (one) => lastCheck(run, one, index))) ?? base
    const own = { ...(setUpBy.pages[index] ?? page), verify: checkedBy.pages[index]?.verify }
    const source = [checkedBy, setUpBy].find((one) => one !== current)
    return source ? withChanges(own, index, source, current) : own
  })
  const first = (run && [base, ...candidates].find((one) => hasSetUp(run, one, 0))) ?? base
  return { ...base, assets: first.assets, pages }
}

/** A development version has the lessons of the release before it, or those of the release that it becomes. */
function assignedEditions(editions: readonly Lesson[], release: string): Lesson[] {
  return [release.replace(/-dev$/, ''), release].flatMap((one) => nearestFirst(editions, one).slice(0, 1))
}

/** From a list that starts with the newest: the release's own edition, then the earlier ones, then the later ones. */
function nearestFirst(editions: readonly Lesson[], release: string | undefined): Lesson[] {
  const isLater = ({ edition }: Lesson): boolean =>
    release !== undefined && edition?.releases.every((one) => compareReleases(release, one) < 0) === true
  return [...editions.filter((one) => !isLater(one)), ...editions.filter(isLater).reverse()]
}

/** Notes whether the scripts of an earlier edition's page have changed since. */
function withChanges(page: LessonPage, index: number, source: Lesson, current: Lesson): LessonPage {
  const setUpOf = ({ cluster, variables, assets }: Lesson, { setUp, fault, file, traffic }: LessonPage): string =>
    JSON.stringify([
      lessonTopology(cluster),
      cluster.login,
      cluster.user,
      variables,
      assets,
      [...setUp, fault, file].map((one) => one?.text),
      traffic,
    ])
  const latest = current.pages[samePage(source, index, current)]
  const isSameSetUp = latest !== undefined && setUpOf(source, page) === setUpOf(current, latest)
  if (!page.verify || (isSameSetUp && page.verify.text === latest.verify?.text)) return page
  // After other steps, the cluster could pass the current check without any work.
  const isSameOrder = source.pages.slice(0, index + 1).every((_, at) => samePage(source, at, current) === at)
  const check = isSameSetUp && isSameOrder ? latest.verify : undefined
  return {
    ...page,
    changedAfter: source.edition?.releases[0],
    currentVerify: check && { name: page.verify.name, text: check.text + currentCheckSuffix },
  }
}

function prefer(editions: readonly Lesson[], test: (lesson: Lesson) => boolean): readonly Lesson[] {
  return editions.some(test) ? editions.filter(test) : editions
}

/** The first of equals wins. */
function bestOf(editions: readonly Lesson[], scoreOf: (lesson: Lesson) => number): Lesson | undefined {
  const scores = editions.map(scoreOf)
  return editions[scores.indexOf(Math.max(...scores))]
}
