// Recognizes an ImageDescription or a ClusterDescription without loading the code that reads one.
import { type JsonObject, stringAt } from '../apimachinery/json-value.ts'

/** Also true for a misspelled one, so that its error can say so. The group of a custom resource always has a dot. */
export function isImageDescription(document: JsonObject): boolean {
  const apiVersion = stringAt(document, 'apiVersion')
  return (
    apiVersion.startsWith('wheelhouse/') ||
    (/^(Image|Cluster)Description$/.test(stringAt(document, 'kind')) && !apiVersion.includes('.'))
  )
}
