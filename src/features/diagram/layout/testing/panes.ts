/** The diagram's pane on a 1366×650 laptop and on a phone. */
export const panes = { wide: { width: 973, height: 458 }, narrow: { width: 390, height: 530 } }
