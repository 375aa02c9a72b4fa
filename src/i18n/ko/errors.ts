import { type PullFailure, pullFailureOf, withoutRpcStatus } from '../error-text.ts'

const causes: Readonly<Record<Exclude<PullFailure, 'other'>, string>> = {
  'not-found': '레지스트리에 그런 이름이나 태그가 없습니다',
  denied: '이미지가 없거나 인증 정보가 필요합니다',
  'invalid-name': '올바른 이미지 이름이 아닙니다',
  unreachable: '레지스트리에 연결할 수 없습니다',
}

/** An error of the kubelet or the runtime, as a caption gives it. */
export function plainError(message: unknown): string {
  const failure = pullFailureOf(message)
  if (!failure || failure.cause === 'other') return withoutRpcStatus(message)
  return `${failure.image} 이미지를 내려받지 못했습니다. ${causes[failure.cause]}.`
}
