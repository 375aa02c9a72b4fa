import type { CheckResult, Condition, Lesson } from '../contract/lesson.ts'
import type { Playground } from '../playground/playground.ts'
import { advance, runHidden } from './hidden-script.ts'
import { plainText } from './plain-text.ts'

const marker = '::condition::'
/** `check ENGLISH [KOREAN [WEIGHT]]` reports the exit status of the command before it as a condition. */
const prelude = `check() { printf '\\n${marker}%s\\t%s\\t%s\\t%s\\n' "$?" "\${3:-1}" "$1" "\${2:-}"; }`
const timeoutMs = 300_000
const firstRetryMs = 2000
const maxDetailLines = 12

export async function checkPage(
  playground: Playground,
  lesson: Lesson,
  index: number,
  patienceMs: number,
): Promise<CheckResult> {
  const verify = lesson.pages[index]?.verify
  if (!verify) throw new Error(`page ${index} of ${lesson.id} has no check`)
  for (let waitedMs = 0; ; ) {
    const { result: run, needs } = await runHidden(playground, lesson, verify, {
      timeoutMs,
      ...(lesson.isNative && { prelude }),
    })
    const result = grade(run?.exitCode ?? 1, run?.output ?? '', verify.text)
    if (needs.length > 0) {
      const features = needs.map(({ feature }) => feature)
      // An unmet condition may be the missing feature's doing, so none is shown.
      const conditions = result.conditions.filter(({ isMet }) => isMet)
      return { ...result, conditions, detail: '', needs: features }
    }
    if (result.isPassed || waitedMs >= patienceMs) return result
    const delayMs = Math.min(waitedMs + firstRetryMs, patienceMs - waitedMs)
    await advance(playground, delayMs)
    waitedMs += delayMs
  }
}

function grade(exitCode: number, output: string, script: string): CheckResult {
  const lines = plainText(output).split('\n')
  const conditions = lines.filter((line) => line.startsWith(marker)).map(readCondition)
  const unmet = conditions.filter(({ isMet }) => !isMet)
  const isPassed = exitCode === 0 && unmet.length === 0
  const printed = lines.filter((line) => line.trim() !== '' && !line.startsWith(marker))
  const commands = script.split('\n').filter((line) => !/^\s*(#|$)/.test(line))
  const detail = printed.length > 0 ? printed.slice(-maxDetailLines) : commands.length <= maxDetailLines ? commands : []
  const weightOf = (list: readonly Condition[]): number => list.reduce((sum, { weight }) => sum + weight, 0)
  // A script that ended early has not listed all conditions, and a weight of 0 marks a constraint.
  const earnsCredit = exitCode === 0 && unmet.every(({ weight }) => weight > 0)
  return {
    isPassed,
    score: isPassed ? 1 : earnsCredit ? 1 - weightOf(unmet) / weightOf(conditions) : 0,
    conditions,
    detail: isPassed || unmet.length > 0 ? '' : detail.join('\n').slice(-2000),
  }
}

function readCondition(line: string): Condition {
  const [status, weight, en = '', ko] = line.slice(marker.length).split('\t')
  return { text: { en, ...(ko && { ko }) }, isMet: status === '0', weight: Number(weight) >= 0 ? Number(weight) : 1 }
}
