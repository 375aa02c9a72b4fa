import { loadLanguage } from '../i18n/text.ts'
import { type Preferences, setPreference, usePreferences } from './preferences.ts'

/** Applies the language preferences, after storing `change` if it is given. Resolves when the messages have loaded. */
export function speak(change?: Partial<Pick<Preferences, 'language' | 'saysMaster'>>): Promise<void> {
  if (change) setPreference(change)
  const { language, saysMaster } = usePreferences.getState()
  return loadLanguage(language, saysMaster)
}
