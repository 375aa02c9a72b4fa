import { expect, it } from 'vitest'
import { goRegExp } from '../../lib/go-regexp.ts'
import { exampleMatch } from './example-match.ts'

it.each([
  ['/shop(/|$)(.*)', '/shop/'],
  ['/shop/?(.*)', '/shop'],
  ['^/api/v[0-9]+/items$', '/api/v1/items'],
  ['/(cart|orders)/\\d{3}', '/cart/111'],
  ['/v1.0/(.+)', '/v1.0/a'],
  ['(?i)/users/(?P<id>[^/]+)/photo\\.png', '/users/a/photo.png'],
  ['/(?:en|ko)(/[[:digit:]]{2,4})?/[[:upper:]]+?', '/en/A'],
  ['/a|/b', '/a'],
  ['/plain', '/plain'],
])('finds a match for %s', (pattern, expected) => {
  expect(exampleMatch(pattern)).toBe(expected)
  expect(goRegExp(pattern)?.matcher(expected).matches()).toBe(true)
})
