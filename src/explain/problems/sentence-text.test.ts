import { expect, it } from 'vitest'
import { inLanguage } from './sentence-text.ts'

it.each([
  ['시크릿 `web`이(가) 없습니다.', '시크릿 `web`이 없습니다.'],
  ['`etcd`이(가) `worker-3`(으)로 갑니다.', '`etcd`가 `worker-3`으로 갑니다.'],
  ['`app`은(는) `worker-1`(으)로 `redis`을(를)', '`app`은 `worker-1`로 `redis`를'],
  ['`app=web`와(과) 맞는', '`app=web`과 맞는'],
])('chooses the particles of %s', (ko, expected) => {
  expect(inLanguage({ en: '', ko }, 'ko')).toBe(expected)
})
