/** Copies text to the clipboard, also on plain http, where there is no Clipboard API. Rejects if the browser denies it. */
export async function copyText(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text)
  } catch (cause) {
    if (!copyFromSelection(text)) throw new Error('The browser denied access to the clipboard', { cause })
  }
}

function copyFromSelection(text: string): boolean {
  const focused = document.activeElement
  const field = document.createElement('textarea')
  field.value = text
  field.readOnly = true
  field.style.cssText = 'position: fixed; top: 0; opacity: 0'
  // Everything outside a modal dialog is inert and cannot be selected.
  const parent = document.querySelector('dialog:modal') ?? document.body
  parent.append(field)
  field.select()
  const isCopied = document.execCommand('copy')
  field.remove()
  if (focused instanceof HTMLElement) focused.focus()
  return isCopied
}
