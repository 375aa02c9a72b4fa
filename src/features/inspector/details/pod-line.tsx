import type { ReactNode } from 'react'
import { inspectTarget } from '#src/state/views/selection.ts'

/** A pod's name with a short description. */
export function PodLine(props: { readonly uid: string; readonly name: string; readonly children: ReactNode }) {
  return (
    <>
      <button
        type="button"
        className="reference"
        translate="no"
        onClick={() => inspectTarget({ type: 'object', uid: props.uid })}
      >
        {props.name}
      </button>
      <span>{props.children}</span>
    </>
  )
}
