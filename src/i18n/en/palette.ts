export const palette = {
  action: 'Open the command palette',
}
