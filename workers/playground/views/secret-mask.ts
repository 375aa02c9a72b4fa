// Pictures get published, and a shell expands `curl web/hooks/$TOKEN` before the request is traced.

import { type SecretMask, secretMask } from '#common/recording/secrets.ts'
import type { Frame } from '../../contract/frame.ts'
import type { Problem, Sentence } from '../../contract/problems.ts'
import type { ObjectView } from '../../contract/views.ts'
import type { ViewContext } from './view-context.ts'

const maskWithoutSecrets = secretMask([])

export function secretMaskOf({ requestLog, viewState }: Pick<ViewContext, 'requestLog' | 'viewState'>): SecretMask {
  return requestLog?.secrets.mask(viewState.objects) ?? maskWithoutSecrets
}

export function maskValues<T extends { readonly values: object }>(sentence: T, mask: SecretMask): T {
  const entries = Object.entries(sentence.values).map(([key, text]) => [
    key,
    key === 'port' || typeof text !== 'string' ? text : mask(text),
  ])
  return { ...sentence, values: Object.fromEntries(entries) }
}

/** A problem may quote what a container has printed. */
export function maskProblem(problem: Problem, mask: SecretMask): Problem {
  const { title, advice, effects, evidence, command } = problem
  const masked = ({ en, ko }: Sentence): Sentence => ({ en: mask(en), ko: mask(ko) })
  return {
    ...problem,
    title: masked(title),
    ...(advice && { advice: masked(advice) }),
    effects: effects.map((effect) => ({ ...effect, text: masked(effect.text) })),
    evidence: mask(evidence),
    command: mask(command),
  }
}

function maskObject(object: ObjectView, mask: SecretMask): ObjectView {
  const { fact, edit } = object
  return {
    ...object,
    ...(fact && { fact: mask(fact) }),
    ...(edit && {
      edit: { ...edit, lines: edit.lines.map(mask), ...(edit.oldFact && { oldFact: mask(edit.oldFact) }) },
    }),
  }
}

/** Only what the user has caused can hold a secret, such as a typed line or a request's path. */
export function maskFrame(frame: Frame, mask: SecretMask): Frame {
  return {
    ...frame,
    objects: frame.objects.map((object) =>
      object.edit || object.kind === 'ConfigMap' ? maskObject(object, mask) : object,
    ),
    messages: frame.messages.map((one) =>
      one.root === 0 || (one.shape !== 'packet' && !one.label.includes('command='))
        ? one
        : { ...one, label: mask(one.label) },
    ),
    trace: frame.trace.map((line) => (line.root === 0 ? line : { ...line, text: mask(line.text) })),
  }
}
