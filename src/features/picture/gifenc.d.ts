// The part of gifenc that we use. The package has no type declarations.
declare module 'gifenc' {
  type Palette = readonly (readonly number[])[]
  type FrameOptions = {
    palette: Palette
    /** In ms. */
    delay: number
    transparent: boolean
    transparentIndex: number
    dispose: number
  }
  export function quantize(rgba: Uint8Array, maxColors: number): Palette
  export function applyPalette(rgba: Uint8Array, palette: Palette): Uint8Array
  export function GIFEncoder(): {
    writeFrame(indices: Uint8Array, width: number, height: number, options: FrameOptions): void
    finish(): void
    bytes(): Uint8Array<ArrayBuffer>
  }
}
