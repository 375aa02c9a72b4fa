// Drains each node that has pods of the application, waits for them to be replaced, and uncordons it.
import { controllerOf } from '../../apimachinery/object.ts'
import type { Sentence } from '../../contract/problems.ts'
import type { RehearsalSession } from './rehearsal-session.ts'
import { type Scenario, type ScenarioReport, workloadView } from './scenario.ts'
import { sentences } from './sentences.ts'

/** As in kubectl. */
const evictionRetryMs = 5000

export const drain: Scenario = {
  requestsPerSecond: 24,
  async run(session) {
    const startMs = session.nowMs
    const pods = session.application.pods().filter((pod) => controllerOf(pod)?.kind !== 'DaemonSet')
    const nodes = [...new Set(pods.flatMap(({ spec }) => spec.nodeName ?? []))].sort()
    if (nodes.length === 0) return { end: 'skipped', sentences: [sentences.nothingToEvict] }
    let displaced: Omit<ScenarioReport, 'end'> | undefined
    for (const node of nodes) {
      const atMs = session.nowMs
      session.outages.beginStep()
      const failure = await drainNode(session, node)
      if (failure) return { end: 'blocked', sentences: failure, moment: { atMs, view: `node:${node}` } }
      const isRecovered = (): boolean => session.notReady().length === 0
      const [waiting] = (await session.waitUntil(isRecovered)) ? [] : session.notReady()
      if (waiting && !displaced) {
        const reasons = [sentences.waitedForNode(session.notReady(), node), ...(await session.reasons())]
        displaced = { sentences: reasons, moment: { atMs, view: workloadView(waiting) } }
      }
      const uncordon = await session.type(`kubectl uncordon ${node}`)
      if (!(await session.waitUntil(() => uncordon.exitCode !== undefined && isRecovered()))) {
        const reasons = [sentences.notRecoveredAfterDrain(session.notReady(), node), ...(await session.reasons())]
        displaced = { sentences: reasons, moment: { atMs, view: `node:${node}` } }
        if (uncordon.exitCode !== 0 || session.outages.ongoing.length > 0) return { ...displaced, end: 'blocked' }
      }
    }
    const summary = sentences.drained(nodes.length, session.nowMs - startMs)
    const end = session.notReady().length > 0 ? 'pods-missing' : 'recovered'
    return { ...displaced, end, sentences: [summary, ...(displaced?.sentences ?? [])] }
  },
  explain: ({ podsBefore }) => (podsBefore.length === 1 ? sentences.singleReplica : sentences.evictedTogether),
}

/** Why it did not finish, if so. A drain that is stuck keeps running. */
async function drainNode(session: RehearsalSession, node: string): Promise<readonly Sentence[] | undefined> {
  let rejection: { readonly atMs: number; readonly sentence: Sentence } | undefined
  // kubectl prints the message of a rejected eviction, but only the response's details name the budget.
  const unsubscribe = session.playground.watchTrace((record) => {
    if (record.type !== 'message' || (record.payload as { status?: unknown } | undefined)?.status !== 429) return
    const [, budget, needs, has] =
      /budget ([\w.-]+) needs (\d+) healthy pods and has (\d+)/.exec(JSON.stringify(record.payload)) ?? []
    if (budget) rejection = { atMs: record.atMs, sentence: sentences.budgetBlocks(budget, Number(needs), Number(has)) }
  })
  const command = await session.type(`kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`)
  // The add-ons' pods are evicted too. ingress-nginx, for one, may take five minutes to stop.
  const longestGraceMs = (): number =>
    Math.max(0, ...session.terminatingOn(node).map(({ metadata }) => metadata.deletionGracePeriodSeconds ?? 0)) * 1000
  await session.waitUntil(() => command.exitCode !== undefined, longestGraceMs)
  unsubscribe()
  if (command.exitCode === 0) return undefined
  if (command.exitCode !== undefined) return [sentences.commandFailed(`kubectl drain ${node}`, command.stderr)]
  const isRejected = rejection !== undefined && session.nowMs - rejection.atMs < 2 * evictionRetryMs
  const terminating = session.terminatingOn(node)
  return [
    sentences.drainStuck(node),
    ...(rejection && isRejected ? [rejection.sentence] : []),
    ...(terminating.length > 0 ? [sentences.stayTerminating(terminating)] : []),
    ...(await session.reasons()),
  ]
}
