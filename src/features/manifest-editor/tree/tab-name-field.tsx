import type { ReactNode } from 'react'
import { fileTreeText } from '#src/i18n/panels/file-tree.ts'
import { useText } from '#src/i18n/text.ts'
import type { FileBuffer } from '#src/state/files/file-buffer.ts'
import { renameFile } from './change-files.ts'
import { selectStem } from './select-stem.ts'

type Props = {
  readonly file: FileBuffer
  readonly onNotice: (notice: string) => void
  readonly onDone: () => void
  readonly focusTab: () => void
}

/** Takes the place of a tab that is being renamed. */
export function TabNameField({ file, onNotice, onDone, focusTab }: Props): ReactNode {
  const text = useText(fileTreeText)
  return (
    <input
      ref={selectStem}
      className="editor-tab-field"
      aria-label={text.names.rename}
      defaultValue={file.name}
      maxLength={1000}
      onBlur={({ target: { value, defaultValue } }) => {
        onDone()
        onNotice('')
        if (value !== '' && value !== defaultValue)
          renameFile(file, value).catch(({ message }: Error) => onNotice(message))
      }}
      onKeyDown={({ key, currentTarget, nativeEvent }) => {
        if (nativeEvent.isComposing || (key !== 'Enter' && key !== 'Escape')) return
        if (key === 'Escape') currentTarget.value = ''
        currentTarget.blur()
        focusTab()
      }}
    />
  )
}
