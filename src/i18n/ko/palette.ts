import type { Messages } from '../messages.ts'

export const palette: Messages['palette'] = {
  action: '명령 팔레트 열기',
}
