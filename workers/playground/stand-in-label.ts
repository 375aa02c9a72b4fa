/** The label of an object that stands in for one of the user's own cluster. */
export const standInLabel = 'wheelhouse/stand-in'
