import { expect, it } from 'vitest'
import { printKyaml } from './kyaml-printer.ts'

it('KYAML braces maps, cuddles them in lists, and quotes every text', () => {
  const pod = {
    kind: 'Pod',
    metadata: { labels: { 'app.kubernetes.io/name': 'x', on: 'true', '8080': '1' }, annotations: {} },
    spec: { containers: [{ name: 'c', args: ['-v', 2], tty: false }, { name: 'd' }], volumes: [] },
  }
  expect(printKyaml(pod)).toBe(`---
{
  kind: "Pod",
  metadata: {
    labels: {
      "8080": "1",
      app.kubernetes.io/name: "x",
      "on": "true",
    },
    annotations: {},
  },
  spec: {
    containers: [{
      name: "c",
      args: [
        "-v",
        2,
      ],
      tty: false,
    }, {
      name: "d",
    }],
    volumes: [],
  },
}
`)
})

it('KYAML folds texts of several lines', () => {
  expect(printKyaml({ a: 'x "y"\n  z\n' })).toBe(`---
{
  a: "\\
     x \\"y\\"\\n\\
    \\  z\\n\\
    ",
}
`)
})
