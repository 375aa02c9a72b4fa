// Stored work is keyed by its student. A page belongs to one student from its load to its end, and every key and database that it uses
// has that student's prefix, so no store and no other tab can mix two students' work. The first student's prefix is empty.

/** In sessionStorage, the tab's student. In localStorage, the one who was chosen last, with whom a new tab begins. */
const choiceKey = 'wheelhouse.student'
const prefixPattern = /^wheelhouse\.student\.([\w-]+)\./

/** What belongs to the computer. Any other key belongs to a student. */
const sharedKeys = new Set([
  choiceKey,
  'wheelhouse.assignments',
  'wheelhouse.lesson-imports',
  'wheelhouse.preferences',
  'wheelhouse.set-aside-work',
  'wheelhouse.workspace',
])

/** Identifies this page's student. */
export const ownScope: string = readChoice()

/** The name in the browser's storage of a student's key or database. */
export function scoped(key: string, scope: string = ownScope): string {
  return scope === '' || sharedKeys.has(key) ? key : `wheelhouse.student.${scope}.${key}`
}

/** The student to whom a stored key belongs. Undefined if it is shared. */
export function scopeOf(stored: string): string | undefined {
  return sharedKeys.has(stored) ? undefined : (prefixPattern.exec(stored)?.[1] ?? '')
}

/** The reverse of `scoped`. Undefined for another student's key. */
export function unscoped(stored: string): string | undefined {
  return (scopeOf(stored) ?? ownScope) === ownScope ? stored.replace(prefixPattern, '') : undefined
}

/** Keeps this tab with its student over a reload, whoever is chosen in another tab meanwhile. */
export function pinScope(): void {
  try {
    sessionStorage.setItem(choiceKey, ownScope)
  } catch {
    // Without storage there is only one student.
  }
}

/** Takes effect with the next load of this tab, and in new tabs. Throws if storage is full or unavailable. */
export function chooseScope(scope: string): void {
  for (const storage of [localStorage, sessionStorage]) storage.setItem(choiceKey, scope)
}

function readChoice(): string {
  try {
    const scope = sessionStorage.getItem(choiceKey) ?? localStorage.getItem(choiceKey) ?? ''
    return /^[\w-]+$/.test(scope) ? scope : ''
  } catch {
    return ''
  }
}
