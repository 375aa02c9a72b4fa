import type { StorageText } from '#src/i18n/explain/views/storage.ts'
import type { StorageModel } from '#workers/contract/view-models/storage.ts'

/** What is happening to the claim. `cause` replaces the API's own message. */
export function storageSentence(model: StorageModel, text: StorageText, cause = ''): string {
  const { state, message, claim, storageClass, volume, holder } = model
  if (holder) return text.heldBy(holder)
  const sentence = text.states[state]({
    place: volume ? text.places[volume.disk.type](volume.disk.place) : '',
    className: storageClass?.name ?? '',
    provisioner: storageClass?.provisioner ?? '',
    claim: claim.name,
  })
  return `${sentence} ${cause || message}`.trim()
}
