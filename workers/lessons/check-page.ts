import { isChange } from '../../common/lesson/engine/learner-inputs.ts'
import { defaultWaitMs, explainsChecks, unexpectedProblems } from '../../common/lesson/engine/obstacle.ts'
import { isObserved, isTeaching } from '../../common/lesson/lesson-kind.ts'
import type { CheckResult, Lesson, LessonPage, LessonScript } from '../contract/lesson.ts'
import type { Playground } from '../playground/playground.ts'
import { checkPrelude } from './check-prelude.ts'
import { currentCheck } from './current-check.ts'
import { withEvidence } from './evidence.ts'
import { grade } from './grade-output.ts'
import { advance, runHidden, virtualNow } from './hidden-script.ts'
import { withMismatches } from './mismatch/with-mismatches.ts'
import { deletedTargets, existingSubjects, goalValues, observeCommands } from './observe-page.ts'
import { plainText } from './plain-text.ts'
import { isSettling, unsettled } from './settling.ts'
import { sideEffectsPrelude, withSideEffects } from './side-effects.ts'

const timeoutMs = 300_000
const firstRetryMs = 2000
/** A check that names what it waits for gets longer than an eviction takes. */
export const maxWaitMs = { plain: 30_000, eventual: 480_000 }
const maxErrorLines = 5

export async function checkPage(
  playground: Playground,
  lesson: Lesson,
  index: number,
  patience: number | 'wait',
  sinceMs = 0,
  knownProblems: readonly string[] = [],
): Promise<CheckResult> {
  const limitMs = patience === 'wait' ? await timeUntilOverdue(playground, lesson, index, sinceMs) : patience
  for (let waitedMs = 0; ; ) {
    const result = await checkOnce(playground, lesson, index, sinceMs, false)
    const patienceMs = patience === 'wait' ? Math.min(limitMs, waitFor(result, lesson.pages[index])) : patience
    if (patience === 'wait' && unexpectedProblems(lesson.pages[index], result, knownProblems).length > 0) return result
    if (result.isPassed || result.needs || result.mistakes || result.unobserved === 'missed' || waitedMs >= patienceMs)
      return result
    // Short gaps end a skipped wait soon after the moment that it was for.
    const isEventual = result.conditions.some((condition) => condition.isEventual)
    const delayMs = Math.min(firstRetryMs + (isEventual ? waitedMs / 8 : waitedMs), patienceMs - waitedMs)
    await advance(playground, delayMs)
    waitedMs += delayMs
  }
}

/** A skip ends as soon as the page would call the wait overdue. A learner who then skips again gets the longest wait. */
async function timeUntilOverdue(
  playground: Playground,
  lesson: Lesson,
  index: number,
  sinceMs: number,
): Promise<number> {
  const change = playground.inputs.findLast((input) => input.atMs >= sinceMs && isChange(input))
  if (!change || !explainsChecks(lesson, index)) return Number.POSITIVE_INFINITY
  const leftMs =
    change.atMs + (lesson.pages[index]?.expectation?.waitMs ?? defaultWaitMs) - (await virtualNow(playground))
  return leftMs > 0 ? leftMs : Number.POSITIVE_INFINITY
}

function waitFor({ conditions }: CheckResult, page: LessonPage | undefined): number {
  if (!conditions.some(({ isEventual }) => isEventual)) return maxWaitMs.plain
  return conditions.find(({ isMet }) => !isMet)?.isEventual
    ? Math.max(maxWaitMs.eventual, page?.expectation?.waitMs ?? 0)
    : firstRetryMs
}

export function pollPage(playground: Playground, lesson: Lesson, index: number, sinceMs: number): Promise<CheckResult> {
  return checkOnce(playground, lesson, index, sinceMs, true)
}

async function checkOnce(
  playground: Playground,
  lesson: Lesson,
  index: number,
  sinceMs: number,
  keepsPace: boolean,
): Promise<CheckResult> {
  const verify = verifyOf(lesson, index)
  const page = lesson.pages[index]
  // An earlier edition's check may have a fault that the current one has fixed.
  const runChecks = async (): Promise<CheckResult> => {
    const own = await runCheck(playground, lesson, verify, sinceMs, keepsPace)
    const current = own.isPassed ? undefined : currentCheck(page)
    const second = current && (await runCheck(playground, lesson, current, sinceMs, keepsPace))
    return second?.isPassed ? second : own
  }
  if (page?.moves || !explainsChecks(lesson, index)) return runChecks()
  // Read first: a problem that appears while the script runs may be the very state that the script waits for.
  const problems = await playground.problems()
  const observed = {
    commands: await observeCommands(playground, sinceMs),
    subjects: existingSubjects(playground, page),
  }
  const valuesByGoal = goalValues(playground, page)
  // The script takes time, in which a rollout can begin or end.
  const wasSettling = await isSettling(playground, page, sinceMs)
  const scripted = await runChecks()
  const isUnsettled = scripted.isPassed && (wasSettling || (await isSettling(playground, page, sinceMs)))
  const evident = withEvidence(playground, lesson, index, sinceMs, scripted)
  const checked = isUnsettled ? unsettled(evident) : evident
  const deleted = deletedTargets(playground, page, sinceMs)
  const result =
    deleted.length === 0
      ? checked
      : { ...checked, isPassed: false, score: 0, conditions: [...deleted, ...checked.conditions] }
  if (result.isPassed || (isUnsettled && deleted.length === 0)) return result
  const conditions = result.conditions.map((condition) => {
    const values = valuesByGoal.get(condition.text.en)
    return values && !condition.isMet ? { ...condition, values } : condition
  })
  return { ...result, conditions, ...(lesson.isNative && { observed }), ...(problems.length > 0 && { problems }) }
}

export async function runCheck(
  playground: Playground,
  lesson: Lesson,
  script: LessonScript,
  sinceMs: number,
  keepsPace = false,
): Promise<CheckResult> {
  const { result: run, needs } = await runHidden(playground, lesson, script, {
    timeoutMs,
    keepsPace,
    ...(lesson.isNative && {
      prelude:
        quickSsh(lesson, script) +
        (await checkPrelude(playground, script.text, sinceMs)) +
        sideEffectsPrelude(lesson, script),
    }),
  })
  const graded = withSideEffects(grade(run?.exitCode ?? 1, run?.output ?? '', script.text), run?.output ?? '')
  const result = isTeaching(lesson) ? graded : withMismatches(graded, run?.audit?.commands ?? [])
  const errors = result.isPassed || result.detail ? null : plainText(run?.stderr ?? '').match(/\S.*/g)
  if (needs.length === 0) return errors ? { ...result, errors: [...new Set(errors)].slice(-maxErrorLines) } : result
  // An unmet condition may be the missing feature's doing, so none is shown.
  const { mistakes: _, conditions, ...rest } = result
  const features = needs.map(({ feature }) => feature)
  return { ...rest, conditions: conditions.filter(({ isMet }) => isMet), detail: '', needs: features }
}

/** A machine that the learner has powered off would hold up each check for minutes. */
function quickSsh(lesson: Lesson, { text }: LessonScript): string {
  return /\bssh /.test(text) && isObserved(lesson) ? 'ssh() { command ssh -o ConnectTimeout=2 "$@"; }; ' : ''
}

function verifyOf(lesson: Lesson, index: number): LessonScript {
  const verify = lesson.pages[index]?.verify
  if (!verify) throw new Error(`page ${index} of ${lesson.id} has no check`)
  return verify
}
