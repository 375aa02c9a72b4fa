import type { ReactNode } from 'react'
import type { MessageShape, PodLook } from '#workers/contract/views.ts'
import { helpText } from '../../i18n/panels/help.ts'
import { useText } from '../../i18n/text.ts'

/** The diagram's symbol renderers, supplied by the page, which has access to the diagram. */
export type Signs = {
  readonly notation: ReactNode
  readonly message: (shape: MessageShape) => ReactNode
  readonly pod: (look: PodLook) => ReactNode
}

/** What the shapes and glyphs of the diagram mean, in whole sentences. */
export function Legend({ signs }: { readonly signs: Signs }) {
  const text = useText(helpText)
  const pods: readonly (readonly [PodLook, string])[] = [
    ['pending', text.podPending],
    ['creating', text.podCreating],
    ['running', text.podRunning],
    ['ready', text.podReady],
    ['backoff', text.podBackoff],
    ['terminating', text.podTerminating],
    ['completed', text.podCompleted],
    ['failed', text.podFailed],
    ['unknown', text.podUnknown],
  ]
  const messages: readonly (readonly [MessageShape, string])[] = [
    ['write', text.messageWrite],
    ['read', text.messageRead],
    ['answer', text.messageResponse],
    ['watch', text.messageWatch],
    ['cri', text.messageCri],
    ['packet', text.messagePacket],
    ['raft', text.messageRaft],
    ['refused', text.messageRefused],
  ]
  return (
    <div className="help-legend">
      {signs.notation}
      <section>
        <h3>{text.legendPods}</h3>
        <ul>
          {pods.map(([look, meaning]) => (
            <li key={look}>
              {signs.pod(look)}
              {meaning}
            </li>
          ))}
        </ul>
        <p>{text.podColour}</p>
      </section>
      <section>
        <h3>{text.legendMessages}</h3>
        <ul>
          {messages.map(([shape, meaning]) => (
            <li key={shape}>
              {signs.message(shape)}
              {meaning}
            </li>
          ))}
        </ul>
      </section>
    </div>
  )
}
