import type { JsonObject } from '#workers/apimachinery/json-value.ts'
import { type Definition, definitionOf, keepsUnknown, open, struct, text } from './schema.ts'

const argoKinds: readonly Omit<Definition, 'versions' | 'status'>[] = [
  {
    kind: 'Application',
    plural: 'applications',
    shortNames: ['app', 'apps'],
    description: 'Manifests in a repository, and where to deploy them.',
    columns: { 'Sync Status': '.status.sync.status', 'Health Status': '.status.health.status' },
    spec: struct(
      '',
      {
        'project!': text('An AppProject.'),
        'destination!': open('The cluster and namespace.'),
        source: open('The repository, revision and path.'),
      },
      keepsUnknown,
    ),
  },
  {
    kind: 'ApplicationSet',
    plural: 'applicationsets',
    shortNames: ['appset', 'appsets'],
    description: 'Generates Applications.',
    spec: open(''),
  },
  {
    kind: 'AppProject',
    plural: 'appprojects',
    shortNames: ['appproj', 'appprojs'],
    description: 'Limits what its Applications may deploy.',
    spec: open(''),
  },
]

/** By the kind's name in lowercase. */
export const argoCrds: readonly (readonly [name: string, crd: JsonObject])[] = argoKinds.map((one) => [
  one.kind.toLowerCase(),
  definitionOf('argoproj.io', { ...one, versions: ['v1alpha1'], status: open('') }),
])
