// A collection's file: a line with its indexes, and a line for each document. A script reads it once, and writes it at its end.
import { resolve } from 'mingo/util'
import { server, shellError } from './server.ts'
import { type Document, decode, encode, ObjectId, printed } from './values.ts'

export type Index = { readonly v: 2; readonly key: Document; readonly name: string; readonly unique?: true }

const idIndex: Index = { v: 2, key: { _id: 1 }, name: '_id_' }
const opened = new Map<string, Storage>()

export function open(database: string, name: string, command: string): Storage {
  server('authorize', command, database)
  if (name.startsWith('system.') || database === 'local') server('unsupported', `The system collection ${name}`)
  const key = `${database}.${name}`
  const storage = opened.get(key) ?? new Storage(database, name)
  opened.set(key, storage)
  return storage
}

export function flush(): void {
  const all = [...opened.values()]
  opened.clear()
  for (const storage of all) storage.save()
}

export class Storage {
  readonly indexes: Index[]
  /** Scripts get only copies. */
  documents: Document[]
  readonly #database: string
  readonly #name: string
  #isChanged = false
  /** The entries of the unique indexes. */
  #keys: Set<string> | undefined

  constructor(database: string, name: string) {
    const [header, ...lines] = server('readCollection', database, name).split('\n')
    this.#database = database
    this.#name = name
    this.indexes = header ? decode<Index[]>(header) : [idIndex]
    this.documents = decode<Document[]>(`[${lines}]`)
  }

  /** Replaces the document at a position, or appends one. Returns its ID. */
  put({ _id = new ObjectId(), ...fields }: Document, at = this.documents.length): unknown {
    const document = decode(encode({ _id, ...fields }))
    const old = this.documents[at]
    const [added, removed] = [this.#keysOf(document), old ? this.#keysOf(old) : []]
    const keys = (this.#keys ??= new Set(this.documents.flatMap((one) => this.#keysOf(one))))
    this.#rejectDuplicate(added.find((key) => keys.has(key) && !removed.includes(key)))
    for (const key of removed) keys.delete(key)
    for (const key of added) keys.add(key)
    this.documents[at] = document
    this.#isChanged = true
    return _id
  }

  remove(documents: ReadonlySet<Document>): void {
    this.documents = this.documents.filter((one) => !documents.has(one))
    if (documents.size > 0) this.touch()
  }

  addIndex(index: Index): void {
    const keys = this.documents.flatMap((one) => this.#keysOf(one, [index])).sort()
    this.#rejectDuplicate(keys.find((key, at) => key === keys[at + 1]))
    if (!this.indexes.some(({ name }) => name === index.name)) this.indexes.push(index)
    this.touch()
  }

  touch(): void {
    this.#isChanged = true
    this.#keys = undefined
  }

  save(): void {
    if (this.#isChanged)
      server('writeCollection', this.#database, this.#name, [this.indexes, ...this.documents].map(encode).join('\n'))
  }

  /** As the error message shows them. */
  #keysOf(document: Document, indexes = this.indexes): string[] {
    const show = (value: unknown): string => (value instanceof ObjectId ? value[printed]() : encode(value))
    return indexes
      .filter(({ name, unique }) => unique || name === idIndex.name)
      .map(
        ({ name, key }) =>
          `${name} dup key: { ${Object.keys(key)
            .map((path) => `${path}: ${show(document[path] ?? resolve(document, path))}`)
            .join(', ')} }`,
      )
  }

  #rejectDuplicate(key: string | undefined): void {
    if (!key) return
    const message = `E11000 duplicate key error collection: ${this.#database}.${this.#name} index: ${key}`
    throw Object.assign(shellError(message), { code: 11_000 })
  }
}
