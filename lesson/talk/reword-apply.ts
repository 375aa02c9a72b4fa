// The stage has no editor and no Apply button: the next key applies the manifest.

/** Each form of 누르다 (press), with the same form of 적용하다 (apply). */
const koreanForms: Readonly<Record<string, string>> = { 누르: '적용하', 누른: '적용한', 누릅: '적용합', 눌러: '적용해' }

/** Turns "Press **Apply**" into "Apply the manifest", in either language. */
export function rewordApply(markdown: string): string {
  return markdown
    .replace(/\b(?:Press|Click) \*\*Apply\*\*/g, 'Apply the manifest')
    .replace(/\b(?:press|click) \*\*Apply\*\*/g, 'apply the manifest')
    .replace(/\*\*적용\*\*을 (누르|누른|누릅|눌러)/g, (_, form: string) => `매니페스트를 ${koreanForms[form]}`)
}

/** Whether a reworded text has that instruction. */
export function asksToApply(markdown: string): boolean {
  return /apply the manifest|매니페스트를 적용/i.test(markdown)
}
