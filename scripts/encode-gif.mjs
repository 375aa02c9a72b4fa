import gifenc from 'gifenc'
import { PNG } from 'pngjs'

const transparentIndex = 255

/**
 * All frames share one palette, so unchanged pixels can be transparent, which compresses well.
 * @param {{ png: Buffer, delayMs: number }[]} frames PNG files of one size
 * @returns {Uint8Array}
 */
export function encodeGif(frames) {
  const images = frames.map(({ png }) => PNG.sync.read(png))
  const { width, height } = images[0]
  const pixels = new Uint8Array(Buffer.concat(images.map(({ data }) => data)))
  const palette = gifenc.quantize(pixels, transparentIndex)
  const indices = gifenc.applyPalette(pixels, palette)
  const size = width * height
  const gif = gifenc.GIFEncoder()
  for (const [frame, { delayMs }] of frames.entries()) {
    const start = frame * size
    const changed = indices
      .subarray(start, start + size)
      .map((index, at) => (index === indices[start - size + at] ? transparentIndex : index))
    const options = frame === 0 ? { palette } : { transparent: true, transparentIndex }
    gif.writeFrame(changed, width, height, { ...options, delay: delayMs, dispose: 1 })
  }
  gif.finish()
  return gif.bytes()
}
