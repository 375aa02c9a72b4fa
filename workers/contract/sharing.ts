// Sharing a cluster as it is now, without the inputs that led there.
import type { Sentence } from './problems.ts'
import type { Recording } from './recording.ts'

/** What the live run hands to the worker that stages it. The page only passes it on. */
export type PresentData = { readonly seed: number }

/** A way in which the receiver's cluster differs from the sender's. An object is named `Kind namespace/name`. */
export type ShareDifference =
  | {
      readonly type:
        | 'missing-objects'
        | 'changed-objects'
        | 'extra-objects'
        /** Jobs and pods that have completed. */
        | 'finished'
        /** Deleted ConfigMaps and Secrets, or keys of them, that running pods started with. Those pods start with made-up values. */
        | 'deleted-config'
        /** Claims whose volumes have files. */
        | 'volume-data'
        /** Commands that wrote inside a container, such as a database's rows. */
        | 'container-data'
        | 'built-images'
        /** As `machine:path`. */
        | 'machine-files'
        /** Machines that were set up by hand, as with kubeadm. */
        | 'bare-machines'
        /** Secrets whose certificates were issued again, and are self-signed. */
        | 'new-certificates'
        /** Files that were asked for and are no text. */
        | 'unreadable-files'
        /** Workloads whose pods run other images. */
        | 'other-revision'
        /** Workloads whose settings name other Services. */
        | 'other-calls'
      readonly names: readonly string[]
    }
  | { readonly type: 'readiness'; readonly name: string; readonly sender: number; readonly receiver: number }
  | { readonly type: 'missing-problem' | 'extra-problem'; readonly title: Sentence }

/** `owner` is an object, a Helm release or a file. `field` is a variable or a key, and '' for a whole file. */
export type ValuePlace = { readonly owner: string; readonly field: string }

/** The values that the sender shares as written. */
export type ReleasedValues = readonly string[] | 'all'

export type SharedValues = {
  /** The values that get a placeholder unless they are released. `#` stands for all comments. */
  readonly replaced: readonly { readonly value: string; readonly places: readonly ValuePlace[] }[]
  /** The scripts and configurations that go as written, but for the credentials that are recognized in them. */
  readonly programs: readonly (ValuePlace & { readonly text: string })[]
}

export type StageOptions = {
  readonly released: ReleasedValues
  /** The UID of the selected object. */
  readonly selected?: string | undefined
}

export type StagedPresent = {
  readonly recording: Recording
  readonly differences: readonly ShareDifference[]
  readonly objectCount: number
  readonly values: SharedValues
  /** The UID that the selected object has in the recording. */
  readonly selected?: string | undefined
}

export type FigureRun = {
  /** Without checkpoints, which would still hold the real values. Undefined if the run has a key store, or a file that cannot be read. */
  readonly recording: Recording | undefined
  readonly values: SharedValues
}

export type SharingApi = {
  /** Builds a recording of the present in a new cluster, and compares the two. `onProgress` gets a fraction. */
  stagePresent(
    present: PresentData,
    options: StageOptions,
    onProgress: (fraction: number) => unknown,
  ): Promise<StagedPresent>
}
