// For every scope and selector, a list and a watch from any earlier point must arrive at the same objects.
import fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Pod } from '../../apis/core/types.ts'
import { namespaces, nodes, pods, secrets, serviceAccounts } from '../../apis/resources.ts'
import type { ListOptions, RestClient, WatchOptions } from '../../client-go/rest-client.ts'
import { caseCount } from '../../simulation/testing/soak.ts'
import { ApiWorld, podNamed } from './testing/api-world.ts'

type Resource = Parameters<RestClient['list']>[0]
type Selectors = Record<string, (object: Pod) => boolean>
type Query = { namespace: string; options: ListOptions; wants(object: Pod): boolean }

// One name is a prefix of the other, as their storage keys are.
const spaces = ['team', 'team-b']
const tierOf = (object: Pod) => object.metadata.labels?.['tier']
const byLabel: Selectors = {
  '': () => true,
  'tier=web': (object) => tierOf(object) === 'web',
  'tier notin (web)': (object) => tierOf(object) !== 'web',
  '!tier': (object) => tierOf(object) === undefined,
}
const byName: Selectors = {
  '': () => true,
  'metadata.name=a': ({ metadata }) => metadata.name === 'a',
  'metadata.name!=a': ({ metadata }) => metadata.name !== 'a',
}
const byNamespace: Selectors = { ...byName, 'metadata.namespace=team': ({ metadata }) => metadata.namespace === 'team' }
const byNode: Selectors = {
  ...byNamespace,
  'spec.nodeName=a': ({ spec }) => spec?.nodeName === 'a',
  'spec.nodeName=': ({ spec }) => !spec?.nodeName,
  'spec.nodeName=a,metadata.name=b': ({ spec, metadata }) => spec?.nodeName === 'a' && metadata.name === 'b',
}

const change = fc.record({
  namespace: fc.constantFrom(...spaces),
  name: fc.constantFrom('a', 'b'),
  action: fc.constantFrom('label', 'bind', 'delete'),
  tier: fc.constantFrom('web', 'db', null),
})
type Change = typeof change extends fc.Arbitrary<infer T> ? T : never

it.each([
  ['pods', pods, ['', ...spaces], byNode],
  ['secrets', secrets, ['', ...spaces], byNamespace],
  ['nodes', nodes, [''], byName],
] as const)('list and watch of %s agree for every scope and selector', async (_, resource, scopes, byField) => {
  const queries: Query[] = []
  for (const namespace of scopes)
    for (const [labelSelector, hasLabels] of Object.entries(byLabel))
      for (const [fieldSelector, hasFields] of Object.entries(byField))
        queries.push({
          namespace,
          options: { labelSelector, fieldSelector },
          wants: (object) =>
            (!namespace || object.metadata.namespace === namespace) && hasLabels(object) && hasFields(object),
        })
  const changes = fc.array(change, { minLength: 3, maxLength: 10 })

  const agree = fc.asyncProperty(changes, changes, changes, async (before, missed, live) => {
    const world = await ApiWorld.ready()
    await world.untilDone('test', async (client, host) => {
      for (const name of spaces) {
        await client.create(namespaces, '', { metadata: { name } })
        await client.create(serviceAccounts, name, { metadata: { name: 'default' } })
      }
      for (const one of before) await perform(client, resource, one)
      const past = await client.list<Pod>(resource, '')
      for (const one of missed) await perform(client, resource, one)
      const watched = queries.map((query) => ({
        query,
        mirrors: [
          mirror(client, resource, query, { resourceVersion: past.metadata.resourceVersion ?? '' }, past.items),
          mirror(client, resource, query, {}),
          mirror(client, resource, query, { resourceVersion: '0' }),
          mirror(client, resource, query, {
            sendInitialEvents: true,
            resourceVersionMatch: 'NotOlderThan',
            allowWatchBookmarks: true,
          }),
        ],
      }))
      await host.clock.sleep(200)
      for (const one of live) await perform(client, resource, one)
      await host.clock.sleep(200)

      const all = await client.list<Pod>(resource, '')
      for (const { query, mirrors } of watched) {
        const versions = versionsOf(all.items.filter(query.wants))
        const where = JSON.stringify(query)
        for (const limit of [0, 1])
          expect(versionsOf(await listPages(client, resource, query, limit)), where).toEqual(versions)
        for (const one of mirrors) expect(one, where).toEqual({ versions, errors: [] })
      }
    })
  })
  await fc.assert(agree, { seed: 1, numRuns: caseCount({ normal: 4, soak: 100 }) })
})

const keyOf = ({ metadata }: Pod) => `${metadata.namespace}/${metadata.name}`
const versionsOf = (items: readonly Pod[]) =>
  Object.fromEntries(items.map((item) => [keyOf(item), item.metadata.resourceVersion]))

/** Folds a watch into a set of objects, as an informer does, and notes events that should not have come. */
function mirror(client: RestClient, resource: Resource, query: Query, start: WatchOptions, known: readonly Pod[] = []) {
  const versions = versionsOf(known.filter(query.wants))
  const errors: string[] = []
  client.watch<Pod>(
    resource,
    query.namespace,
    { ...query.options, ...start },
    {
      onEvent(event) {
        if (event.type === 'BOOKMARK') return
        const object = event.object as Pod
        const key = keyOf(object)
        if (!query.wants(object) || (event.type === 'ADDED') === key in versions) errors.push(`${event.type} ${key}`)
        if (event.type === 'DELETED') delete versions[key]
        else versions[key] = object.metadata.resourceVersion
      },
      onEnd: (error) => errors.push(`ended: ${error?.message}`),
    },
  )
  return { versions, errors }
}

async function listPages(
  client: RestClient,
  resource: Resource,
  query: Query,
  limit: number,
  token = '',
): Promise<Pod[]> {
  const { items, metadata } = await client.list<Pod>(resource, query.namespace, {
    ...query.options,
    limit,
    continue: token,
  })
  return [...items, ...(metadata.continue ? await listPages(client, resource, query, limit, metadata.continue) : [])]
}

async function perform(client: RestClient, resource: Resource, { name, action, tier, ...change }: Change) {
  const namespace = resource === nodes ? '' : change.namespace
  const existing = (await client.list<Pod>(resource, namespace)).items.find(({ metadata }) => metadata.name === name)
  const metadata = { name, labels: tier ? { tier } : {} }
  if (!existing) await client.create(resource, namespace, { ...(resource === pods ? podNamed(name) : {}), metadata })
  else if (action === 'delete') await client.delete(resource, namespace, name, { gracePeriodSeconds: 0 })
  else if (action === 'bind' && resource === pods && !existing.spec?.nodeName)
    await client.createSubresource(pods, namespace, name, 'binding', {
      metadata: { name },
      target: { name: tier ? 'a' : 'b' },
    })
  else await client.patch(resource, namespace, name, 'merge', { metadata: { labels: { tier } } })
}
