/** Starts the lines in which a check reports to the player. */
export const conditionMarker = '::condition::'
