// The methods of a collection. mingo evaluates their filters, projections, updates and pipelines.
import { aggregate, find, Query, updateOne } from 'mingo'
import { compare, resolve, setValue, unique } from 'mingo/util'
import { checkStage, checkUpdate } from './checks.ts'
import { cursorOf } from './cursor.ts'
import { checkOptions, server, session, shellError, withMingo } from './server.ts'
import { flush, open, type Storage } from './storage.ts'
import { type Document, decode, encode, legacyJson, printed } from './values.ts'

type UpdateOptions = { readonly upsert?: boolean; readonly multi?: boolean }

const acknowledged = true
const hasOperators = (value: unknown): boolean => Object.keys(Object(value))[0]?.startsWith('$') === true
const warned = new Set<string>()

export function collectionMethods(database: string, name: string): object {
  const storage = (command: string): Storage => open(database, name, command)
  const read = (command: string, filter?: Document, options?: object): Document[] => {
    checkOptions(options)
    return matches(storage(command), filter)
  }
  const insert = (documents: readonly Document[], options?: object): unknown[] => {
    checkOptions(options)
    if (!Array.isArray(documents) || documents.some((one) => typeof one !== 'object' || !one))
      throw shellError('Argument "docs" must be an array of documents', 'MongoInvalidArgumentError')
    const target = storage('insert')
    return documents.map((one) => target.put(one))
  }
  const inserted = (ids: unknown[]): Document => ({
    acknowledged,
    insertedIds: session.isLegacy ? ids : Object.fromEntries(ids.entries()),
  })
  const remover =
    (most?: number) =>
    (filter?: Document, options?: object): Document => {
      if (!filter)
        throw shellError('[COMMON-10001] Missing required argument at position 0', 'MongoshInvalidInputError')
      const documents = new Set(read('delete', filter, options).slice(0, most))
      storage('delete').remove(documents)
      return { acknowledged, deletedCount: documents.size }
    }
  const updater =
    (multi: boolean, isReplacement = false) =>
    (filter: Document, change: Document, options?: UpdateOptions): Document => {
      checkOptions(options, 'upsert', 'multi')
      if (Array.isArray(change)) server('unsupported', 'An update pipeline')
      if (hasOperators(change) === isReplacement)
        throw shellError(
          `${isReplacement ? 'Replacement document must not contain' : 'Update document requires'} atomic operators`,
          'MongoInvalidArgumentError',
        )
      return update(storage('update'), filter, change, { ...options, multi })
    }
  const count = (filter?: Document, options?: object): number => read('aggregate', filter, options).length
  return {
    [printed]: () => `${database}.${name}`,
    getName: () => name,
    insertOne: (document: Document, options?: object) => ({ acknowledged, insertedId: insert([document], options)[0] }),
    insertMany: (documents: Document[], options?: object) => inserted(insert(documents, options)),
    insert: (documents: Document | Document[], options?: object) => {
      const ids = insert([documents].flat(), options)
      return deprecated('insert', 'insertOne, insertMany, or bulkWrite', inserted(ids), { nInserted: ids.length })
    },
    find: (filter?: Document, fields?: Document, options?: object) =>
      cursorOf(read('find', filter, options), (one) => project(one, filter, fields)),
    findOne: (filter?: Document, fields?: Document, options?: object) => {
      const [first] = read('find', filter, options)
      return first ? project(decode(encode(first)), filter, fields) : null
    },
    count,
    countDocuments: count,
    estimatedDocumentCount: () => count(),
    distinct: (path: string, filter?: Document) =>
      decode(encode(unique(read('distinct', filter).flatMap((one) => resolve(one, path) ?? [])).sort(compare))),
    aggregate: (stages: Document | Document[] = [], options?: object) => {
      const pipeline = [stages].flat()
      if (pipeline.some((stage) => stage['$out'] ?? stage['$merge'])) server('unsupported', 'A pipeline that writes')
      checkOptions(options)
      pipeline.forEach(checkStage)
      const collectionResolver = (other: string): Document[] =>
        decode(encode(open(database, other, 'aggregate').documents))
      const documents = collectionResolver(name)
      return cursorOf(
        withMingo(() => aggregate(documents, pipeline, { collectionResolver })),
        (one) => inOrderOf({ _id: 0 }, one),
      )
    },
    updateOne: updater(false),
    updateMany: updater(true),
    replaceOne: updater(false, true),
    update: (filter: Document, change: Document, options?: UpdateOptions) => {
      if (typeof options === 'boolean') server('unsupported', 'update() with positional options')
      const result = updater(options?.multi === true, session.isLegacy && !hasOperators(change))(
        filter,
        change,
        options,
      )
      const counts = {
        nMatched: result['matchedCount'],
        nUpserted: Number('upsertedId' in result),
        nModified: result['modifiedCount'],
      }
      return deprecated('update', 'updateOne, updateMany, or bulkWrite', result, counts)
    },
    deleteOne: remover(1),
    deleteMany: remover(),
    remove: (filter?: Document, options?: true | object) => {
      const result = options === true ? remover(1)(filter) : remover()(filter, options)
      return deprecated('remove', 'deleteOne, deleteMany, findOneAndDelete, or bulkWrite', result, {
        nRemoved: result['deletedCount'],
      })
    },
    createIndex: (key: Document, options?: { readonly name?: string; readonly unique?: true }) => {
      checkOptions(options, 'name', 'unique', 'background')
      const index = { v: 2, key, name: Object.entries(key).flat().join('_'), ...options } as const
      storage('createIndexes').addIndex(index)
      return index.name
    },
    getIndexes: () => decode(encode(storage('listIndexes').indexes)),
    drop: () => {
      server('authorize', 'drop', database)
      flush()
      server('writeCollection', database, name, '')
      return true
    },
  }
}

function matches({ documents }: Storage, filter: Document = {}): Document[] {
  return withMingo(() => {
    const query = new Query(filter)
    return documents.filter((one) => query.test(one))
  })
}

function project(document: Document, filter: Document = {}, fields?: Document): Document {
  return fields
    ? inOrderOf(
        document,
        withMingo(() => find<Document>([document], filter, fields as never).next()),
      )
    : document
}

/** mingo does not keep the order of fields. */
function inOrderOf(model: Document, document: Document): Document {
  return { ...Object.fromEntries(Object.entries(model).filter(([key]) => key in document)), ...document }
}

function update(storage: Storage, filter: Document, change: Document, { multi, upsert }: UpdateOptions): Document {
  const { $setOnInsert, ...operators } = change
  const changed = (document: Document, condition: Document, modifier = operators): Document => {
    if (!hasOperators(change)) return { _id: document['_id'], ...change }
    checkUpdate(document, modifier)
    const copy = decode(encode(document))
    withMingo(() => updateOne([copy], condition, modifier))
    return copy
  }
  const found = new Set(matches(storage, filter).slice(0, multi ? undefined : 1))
  let modifiedCount = 0
  for (const [at, old] of storage.documents.entries()) {
    const document = found.has(old) && changed(old, filter)
    if (!document || encode(document) === encode(old)) continue
    if (encode(document['_id']) !== encode(old['_id']))
      throw shellError("After applying the update, the (immutable) field '_id' was found to have been altered")
    storage.put(document, at)
    modifiedCount++
  }
  const isInsert = upsert === true && found.size === 0
  const $set = { ...Object(operators['$set']), ...Object($setOnInsert) }
  const insertedId = isInsert ? storage.put(changed(equalities(filter), {}, { ...operators, $set })) : null
  const counts = { matchedCount: found.size, modifiedCount }
  if (session.isLegacy) return { acknowledged, ...counts, ...(isInsert && { upsertedId: insertedId }) }
  return { acknowledged, insertedId, ...counts, upsertedCount: Number(isInsert) }
}

/** The document that an upsert starts from. */
function equalities(filter: Document): Document {
  const document = {}
  for (const [path, condition] of Object.entries(filter)) {
    const value = hasOperators(condition) ? Object(condition).$eq : condition
    if (path.startsWith('$')) server('unsupported', `An upsert with ${path}`)
    else if (value !== undefined && !(value instanceof RegExp)) setValue(document, path, value)
  }
  return document
}

function deprecated(method: string, replacements: string, result: Document, counts: Document): object {
  if (session.isLegacy) return { ...counts, [printed]: () => `WriteResult(${legacyJson(counts)})` }
  if (!warned.has(method)) console.log(`DeprecationWarning: Collection.${method}() is deprecated. Use ${replacements}.`)
  warned.add(method)
  return result
}
