// What a build prints: BuildKit's plain progress, or Buildah's steps.
import type { StoredImage } from '#workers/protocols/containerd.ts'
import type { Host } from '#workers/simulation/host.ts'
import { shortId } from '../client.ts'
import type { Instruction, Stage } from './dockerfile.ts'

export type Progress = {
  /** `baseName` is the image of a FROM instruction, without variables. */
  start(instruction: Instruction, stage: Stage, baseName?: string): void
  output(stream: 'stdout' | 'stderr', text: string): void
  done(image: StoredImage, isCached: boolean): void
  /** Returns the error as the client words it. */
  fail(message: string): string
  finish(image: StoredImage, tags: readonly string[]): void
}

type Output = Pick<Host['stdio'], 'stdout' | 'stderr'>

/** BuildKit has no step for an instruction that changes only the configuration. */
const changesFiles = ({ name }: Instruction): boolean => /^(FROM|RUN|COPY|ADD|WORKDIR)$/.test(name)

export function buildKitProgress(
  { clock }: Host,
  { stderr }: Output,
  stages: readonly Stage[],
  fileName: string,
): Progress {
  let number = 0
  let startedAtMs = 0
  let current: Instruction | undefined
  let partialLine = ''
  const seconds = (digits: number): string => ((clock.nowMs() - startedAtMs) / 1000).toFixed(digits)
  const write = (text: string): void => stderr(`#${number} ${text}\n`)
  const begin = (title: string): void => {
    stderr('\n')
    number += 1
    startedAtMs = clock.nowMs()
    write(title)
  }
  const end = (text: string): void => {
    if (partialLine) write(`${seconds(3)} ${partialLine}`)
    partialLine = ''
    write(text)
  }
  write('building with "default" instance using docker driver')
  begin(`[internal] load build definition from ${fileName}`)
  end('DONE 0.0s')
  return {
    start(instruction, stage, baseName) {
      current = instruction
      if (!changesFiles(instruction)) return
      const steps = [stage.from, ...stage.steps].filter(changesFiles)
      const name = stages.length > 1 ? `${stage.name || `stage-${stages.indexOf(stage)}`} ` : ''
      begin(
        `[${name}${steps.indexOf(instruction) + 1}/${steps.length}] ${baseName ? `FROM ${baseName}` : instruction.text}`,
      )
    },
    output(_stream, text) {
      const lines = (partialLine + text).split('\n')
      partialLine = lines.pop() ?? ''
      for (const line of lines) write(`${seconds(3)} ${line}`)
    },
    done(_image, isCached) {
      if (current && changesFiles(current)) end(isCached ? 'CACHED' : `DONE ${seconds(1)}s`)
      current = undefined
    },
    fail(message) {
      if (current && changesFiles(current)) end(`ERROR: ${message}`)
      if (current)
        stderr(
          `${fileName}:${current.line}\n--------------------\n${`${current.line}`.padStart(4)} | >>> ${current.text}\n--------------------\n`,
        )
      return `failed to solve: ${message}`
    },
    finish({ id }, tags) {
      begin('exporting to image')
      for (const line of [
        'exporting layers',
        `writing image ${id}`,
        ...tags.map((tag) => `naming to ${tag.replace(/:latest$/, '')}`),
      ])
        write(`${line} done`)
      end('DONE 0.0s')
    },
  }
}

export function buildahProgress(output: Output, stages: readonly Stage[], name: string): Progress {
  let current: Instruction | undefined
  let prefix = ''
  let isLast = false
  return {
    start(instruction, stage, baseName) {
      const steps = [stage.from, ...stage.steps]
      current = instruction
      prefix = stages.length > 1 ? `[${stages.indexOf(stage) + 1}/${stages.length}] ` : ''
      isLast = stage === stages.at(-1) && instruction === steps.at(-1)
      output.stdout(
        `${prefix}STEP ${steps.indexOf(instruction) + 1}/${steps.length}: ${instruction.text.replace(stage.image, (given) => baseName ?? given)}\n`,
      )
    },
    output: (stream, text) => output[stream](text),
    done({ id }, isCached) {
      if (isCached) output.stdout(`--> Using cache ${id.replace('sha256:', '')}\n`)
      if (isLast) output.stdout(`${`${prefix}COMMIT ${name}`.trim()}\n`)
      if (isLast || current?.name !== 'FROM') output.stdout(`--> ${shortId(id)}\n`)
      current = undefined
    },
    fail(message) {
      if (!current) return message
      const reason = message.replace(
        /^process ".*" did not complete successfully: exit code:/s,
        'while running runtime: exit status',
      )
      return current.name === 'FROM'
        ? `creating build container: ${reason}`
        : `building at STEP "${current.text}": ${reason}`
    },
    finish: (_image, tags) => output.stdout(tags.map((tag) => `Successfully tagged ${tag}\n`).join('')),
  }
}
