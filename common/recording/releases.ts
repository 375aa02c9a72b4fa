// Which release made which inputs of a recording.
import type { Recording, ReleaseSpan } from '../../workers/contract/recording.ts'

/** The version in package.json, without a suffix such as `-dev`. */
export const currentRelease = '1.4.0'
/** The release of the latest converter. `npm run freeze` updates it. */
export const frozenRelease = '1.3.0'

/** The spans of a recording, which may name none or have been cut short by Undo. An appended input falls to this release. */
export function releasesOf({ releases, programs, version, choices, inputs, base }: Recording): readonly ReleaseSpan[] {
  const isSaved = (version === 1 || choices || programs) && (inputs.length > 0 || base)
  // Releases before 0.5.0 wrote no `programs`, and the converter replays their inputs as those of 0.5.0.
  const inferred = isSaved ? (programs ? 'unnamed' : '0.5.0') : currentRelease
  return withSpan(spansBefore(releases ?? [[0, inferred]], inputs.length), inputs.length, currentRelease)
}

/** The spans of the first `inputCount` inputs. The first span also covers the boot, so it always remains. */
function spansBefore(spans: readonly ReleaseSpan[], inputCount: number): readonly ReleaseSpan[] {
  return spans.filter(([firstInput], at) => at === 0 || firstInput < inputCount)
}

function withSpan(spans: readonly ReleaseSpan[], firstInput: number, release: string): readonly ReleaseSpan[] {
  return spans.at(-1)?.[1] === release ? spans : [...spans, [firstInput, release]]
}

/** The release that booted the cluster. */
export function firstReleaseOf(recording: Recording): string {
  return releasesOf(recording)[0]?.[1] ?? currentRelease
}
