// What the helm client and the simulated chart repositories agree on. See docs/helm.md.

/** Marks a chart as a compact equivalent of a public one. */
export const equivalentAnnotation = 'wheelhouse.internal/equivalent'

/** Unlike Helm, the client reads `oci://REGISTRY/PATH` as the chart repository `https://MIRROR/REGISTRY/PATH`. */
export const ociMirror = 'oci.wheelhouse.internal'

/** Serves a JSON list of every chart. */
export const hubSearchUrl = 'artifacthub.io/api/charts'
