// The numbers of an action or a rehearsal, in sentences.
import type { ActionResult, Loss } from '../../workers/contract/chart.ts'
import type { Sentence } from '../../workers/contract/problems.ts'

const reasons: Partial<Record<Loss, Sentence>> = {
  'no-endpoints': { en: 'their Service had no ready pod', ko: '서비스에 준비된 파드가 없었기' },
  'node-unreachable': { en: 'they were sent to a node that was off', ko: '꺼진 노드로 요청이 향했기' },
  'node-port': {
    en: 'clients entered through the port of a lost node',
    ko: '클라이언트가 응답 없는 노드의 포트로 들어왔기',
  },
  'dns-unavailable': { en: 'cluster DNS did not respond', ko: '클러스터 DNS가 응답하지 않았기' },
  'pod-terminating': { en: 'they reached a pod that had already stopped', ko: '이미 종료된 파드에 요청이 도착했기' },
  'not-listening': {
    en: 'they reached a pod that was not listening yet',
    ko: '아직 포트를 열지 않은 파드에 요청이 도착했기',
  },
  reset: { en: 'a server exited while it handled them', ko: '요청을 처리하던 서버가 종료되었기' },
  timeout: { en: 'a pod did not respond in time', ko: '파드가 제시간에 응답하지 않았기' },
  overloaded: {
    en: 'the pods were overloaded at the assumed cost of a request',
    ko: '가정한 요청 비용에서 파드가 과부하 상태였기',
  },
  'http-error': { en: 'a pod responded with an error', ko: '파드가 오류로 응답했기' },
  policy: { en: 'a NetworkPolicy denied them', ko: '네트워크 정책이 차단했기' },
  dependency: {
    en: 'a call that a stand-in is assumed to make failed',
    ko: '대체 컨테이너가 한다고 추정한 호출이 실패했기',
  },
}

const count = (value: number): string => value.toLocaleString('en-US')

export function duration(ms: number): Sentence {
  const all = Math.ceil(ms / 1000)
  const [minutes, seconds] = [Math.floor(all / 60), all % 60]
  if (minutes === 0) return { en: `${seconds} s`, ko: `${seconds}초` }
  return seconds === 0
    ? { en: `${minutes} min`, ko: `${minutes}분` }
    : { en: `${minutes} min ${seconds} s`, ko: `${minutes}분 ${seconds}초` }
}

export function requestsSentence(total: number, failed: number, mainLoss: Loss | undefined, failingMs = 0): Sentence {
  if (failed === 0)
    return { en: `None of ${count(total)} requests failed.`, ko: `요청 ${count(total)}건이 모두 성공했습니다.` }
  const [reason, span] = [mainLoss && reasons[mainLoss], failingMs > 0 && duration(failingMs)]
  // The total belongs to a longer time than the failures, so the two are never given together.
  const requests = failed === 1 ? 'request' : 'requests'
  return {
    en: `${count(failed)} ${span ? `${requests} failed in ${span.en}` : `of ${count(total)} requests failed`}${reason ? `, mainly because ${reason.en}` : ''}.`,
    ko: `${span ? `${span.ko} 동안 요청` : `요청 ${count(total)}건 중`} ${count(failed)}건이 실패했습니다.${reason ? ` 주로 ${reason.ko} 때문입니다.` : ''}`,
  }
}

export function resultSentence(result: ActionResult): Sentence {
  const { tookMs, isOver, requests, failed, failingMs, losses, fewestServing: fewest } = result
  const took = duration(tookMs)
  const [main, ...others] = losses
  const entered = others.find(({ loss }) => loss === 'node-port')?.count
  const parts = [
    isOver
      ? { en: `It settled in ${took.en}.`, ko: `${took.ko} 만에 안정되었습니다.` }
      : { en: `Still unsettled after ${took.en}.`, ko: `${took.ko}째 진행 중입니다.` },
    requests > 0 && requestsSentence(requests, failed, main?.loss, failingMs),
    entered && {
      en: `${count(entered)} of them entered through the port of the lost node.`,
      ko: `그중 ${count(entered)}건은 응답 없는 노드의 포트로 들어왔습니다.`,
    },
    fewest === 0 && { en: 'For a time, no pod could answer.', ko: '응답할 수 있는 파드가 없던 때가 있었습니다.' },
    fewest && {
      en: `At least ${fewest} ${fewest === 1 ? 'pod' : 'pods'} could always answer.`,
      ko: `응답할 수 있는 파드는 항상 ${fewest}개 이상이었습니다.`,
    },
  ].flatMap((part) => part || [])
  return { en: parts.map(({ en }) => en).join(' '), ko: parts.map(({ ko }) => ko).join(' ') }
}
