import { expect, it } from 'vitest'
import type { ContainerConfig } from '../../../protocols/cri.ts'
import type { HostDisk } from '../../../simulation/host.ts'
import { withMachineParts } from './confinement.ts'

const config = { profiles: { seccomp: 'mine.json' } } as ContainerConfig
const madeWith = (text: string) => withMachineParts({ readText: () => text } as unknown as HostDisk, config)

it('no container is made with a seccomp profile that is none', () => {
  for (const text of ['', 'null', '5', '{}', '{"defaultAction":"SCMP_ACT_LOG","syscalls":5}', '{"syscalls":[null]}'])
    expect(madeWith(text)).toMatch(/^failed to create containerd container: decoding seccomp profile failed/)
  expect(madeWith('{"defaultAction":"SCMP_ACT_LOG"}')).toMatchObject({ confinement: { mayExecute: true } })
  const rule = '{"names":["execve"],"action":"SCMP_ACT_ERRNO"}'
  expect(madeWith(`{"defaultAction":"SCMP_ACT_ALLOW","syscalls":[${rule}]}`)).toMatchObject({
    confinement: { mayExecute: false },
  })
})
