import { saveText } from '../../ui/save-file.ts'
import { type SessionFile, writeSessionFile } from './session-file.ts'

export function saveSessionFile(session: SessionFile): void {
  const name = session.name.replace(/[^\p{L}\p{N}._-]+/gu, '-').slice(0, 60) || 'cluster'
  saveText(`${name}.wheelhouse.json`, writeSessionFile(session), 'application/json')
}
