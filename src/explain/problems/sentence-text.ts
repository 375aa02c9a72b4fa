// Sentences of the worker, which come in both languages with names between backticks.
import type { Sentence } from '../../../workers/contract/problems.ts'
import { josa } from '../../i18n/ko/josa.ts'
import { useLanguage } from '../../i18n/text.ts'

/** The worker cannot know how a name sounds, so it writes both forms of a particle. */
const bothParticles = /(이)\(가\)|(은)\(는\)|(을)\(를\)|(와)\(과\)|\(으\)(로)/g

export function inLanguage({ en, ko }: Sentence, language: keyof Sentence): string {
  if (language !== 'ko') return en
  return ko.replace(bothParticles, (_all, ...found: (string | number | undefined)[]) => {
    const particle = found.slice(0, 5).find(Boolean)
    const before = ko.slice(0, Number(found[5]))
    return josa(Object.assign(['', String(particle)], { raw: [] }), before).slice(before.length)
  })
}

/** For places that show plain text. */
export function usePlainSentence(): (...sentences: readonly (Sentence | undefined)[]) => string {
  const language = useLanguage()
  return (...sentences) =>
    sentences.flatMap((sentence) => (sentence ? inLanguage(sentence, language).replaceAll('`', '') : [])).join(' ')
}
