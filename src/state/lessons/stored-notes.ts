// Earlier releases kept one set of presenter cards for all runs. They stay until they have become the steps of a draft.
const key = 'wheelhouse.notes'

export function storedNotes(): string {
  try {
    return localStorage.getItem(key) ?? ''
  } catch {
    return ''
  }
}

export function forgetStoredNotes(): void {
  localStorage.removeItem(key)
}
