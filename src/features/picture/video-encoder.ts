import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  Quality,
  WebMOutputFormat,
} from 'mediabunny'
import type { ClipEncoder } from './clip-encoder.ts'

const framesPerSecond = 20

/** H.264 in MP4, which slide programs play, or else WebM. Undefined if the browser can encode neither. */
export async function videoEncoder(canvas: HTMLCanvasElement): Promise<ClipEncoder | undefined> {
  const { width, height } = canvas
  const quality = new Quality('high')
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { width, height, quality })
  if (!codec) return undefined
  const format = codec === 'avc' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat()
  const output = new Output({ format, target: new BufferTarget() })
  const source = new CanvasSource(canvas, { codec, quality })
  output.addVideoTrack(source, { frameRate: framesPerSecond })
  await output.start()
  let count = 0
  return {
    framesPerSecond,
    addFrame: () => source.add(count++ / framesPerSecond, 1 / framesPerSecond),
    finish: async () => {
      await output.finalize()
      return new Blob([output.target.buffer ?? ''], { type: format.mimeType })
    },
    cancel: () => output.cancel(),
  }
}
