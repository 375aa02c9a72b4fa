import { expect, it } from 'vitest'
import { parseLoad } from './load-step.ts'

const load = (shape: string, perSecond: number, target: string) => ({ type: 'traffic', shape, perSecond, target })

it.each([
  ['# load: 60', 'service/shop', load('steady', 60, 'service/default/shop')],
  ['#load: spike 100', 'ingress/a/b', load('spike', 100, 'ingress/a/b')],
  ['# load: wave 300 service/cart', 'service/shop', load('wave', 300, 'service/default/cart')],
  ['# load: 60', '', 'no-target'],
  ...['', 'spike', 'spiky 5', '301', '-1', '5 shop', '5 spike'].map((rest) => [
    `# load: ${rest}`,
    'service/shop',
    'invalid',
  ]),
] as [string, string, unknown][])('reads "%s" under the traffic "%s"', (line, traffic, expected) => {
  expect(parseLoad(line, traffic)).toEqual(expected)
})
