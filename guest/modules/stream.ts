// The package `readable-stream`, which is the code of Node.js.
import Stream from 'readable-stream/lib/stream.js'
import { missingMembers } from '../core/system.ts'

Object.assign(Stream.Readable, missingMembers('Readable', 'toWeb'), {
  fromWeb: (body: AsyncIterable<unknown>): Stream.Readable => Stream.Readable.from(body, { objectMode: false }),
})

export default Stream
