import { expect, it } from 'vitest'
import { proxyVariable } from './proxy-variable.ts'

const proxy = 'http://proxy:3128'

it.each([
  [{ HTTPS_PROXY: proxy }, 'https://10.0.0.1:6443', true, true],
  [{ HTTPS_PROXY: '' }, 'https://10.0.0.1:6443', true, false],
  [{ HTTPS_PROXY: proxy }, 'http://web', true, false],
  [{ HTTP_PROXY: proxy }, 'http://web', true, true],
  [{ HTTP_PROXY: proxy }, 'http://web', false, false],
  [{ http_proxy: proxy }, 'http://localhost:8001', true, false],
  [{ http_proxy: proxy }, 'http://localhost:8001', false, true],
  [{ ALL_PROXY: proxy }, 'https://a.org', false, true],
  [{ https_proxy: proxy, NO_PROXY: 'a.org, 10.0.0.0/8' }, 'https://10.0.0.1:6443', true, false],
  [{ https_proxy: proxy, no_proxy: '.a.org' }, 'https://www.a.org/', false, false],
  [{ https_proxy: proxy, no_proxy: 'a.org' }, 'https://data.org/', false, true],
  [{ https_proxy: proxy, no_proxy: '*' }, 'https://a.org/', false, false],
])('with %j, %s (Go: %s) would use a proxy: %s', (env, url, isGo, isProxied) => {
  expect(proxyVariable(env, url, { isGo }) !== undefined).toBe(isProxied)
})
