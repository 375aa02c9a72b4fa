// Leaves out the slices of the Korean font that have neither Hangul nor a character of the Korean UI. They hold Hanja and
// rare symbols, and each is one more file against the limit of a host's upload form.
import { readdirSync, readFileSync } from 'node:fs'
import type { Plugin } from 'vite'

const texts = new URL('../src/i18n/', import.meta.url)
const hangul = /\p{Script=Hangul}/u

export function koreanFont(): Plugin {
  return {
    name: 'wheelhouse-korean-font',
    enforce: 'pre',
    transform: {
      filter: { id: /noto-sans-kr\/wght\.css$/ },
      handler(css) {
        const names = readdirSync(texts, { recursive: true, encoding: 'utf8' }).filter((name) =>
          /^(ko|bundled)\b.*\.ts$/.test(name),
        )
        const used = new Set(names.map((name) => readFileSync(new URL(name, texts), 'utf8')).join(''))
        const isNeeded = (face: string): boolean => charactersOf(face).some((one) => hangul.test(one) || used.has(one))
        return css.replace(/@font-face \{[^}]*\}/g, (face) => (isNeeded(face) ? face : ''))
      },
    },
  }
}

function charactersOf(face: string): string[] {
  return [...face.matchAll(/U\+([\da-f]+)(?:-([\da-f]+))?/gi)].flatMap(([, from = '', to = from]) => {
    const first = Number.parseInt(from, 16)
    return Array.from({ length: Number.parseInt(to, 16) - first + 1 }, (_, at) => String.fromCodePoint(first + at))
  })
}
