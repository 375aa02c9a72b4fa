import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { node } from './processes.ts'
import { repeatIfStalled } from './stalled.ts'

it('stops a command with the process that it waits for, and names both', async () => {
  const server = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const child = `net.connect(${(server.address() as AddressInfo).port}, '127.0.0.1')`
  const parent = `child_process.spawnSync(process.execPath, ['-e', "${child}"], { stdio: 'inherit' })`
  const controller = new AbortController()
  const result = node(['-e', parent], { signal: controller.signal })
  const [socket] = await once(server, 'connection')
  const closed = once(socket.resume(), 'close')
  controller.abort()
  await expect(result).rejects.toThrow(/did not finish.* -e child_process\.spawnSync.* \| .* -e net\.connect/)
  await closed
})

it('repeats a stalled run once, and reports it', async () => {
  const stall = async (signal: AbortSignal) => void (await node(['-e', 'setInterval(() => {}, 1000)'], { signal }))
  const [run, report] = [vi.fn().mockImplementationOnce(stall), vi.fn()]
  await repeatIfStalled(run, 50, report)
  expect(run).toHaveBeenCalledTimes(2)
  expect(report).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('did not finish'))
  await expect(repeatIfStalled(stall, 50, report)).rejects.toThrow('did not finish')
})

it('does not repeat a run that fails', async () => {
  const [run, report] = [vi.fn().mockRejectedValue(new Error('the build failed')), vi.fn()]
  await expect(repeatIfStalled(run, 60_000, report)).rejects.toThrow('the build failed')
  expect(run).toHaveBeenCalledOnce()
  expect(report).not.toHaveBeenCalled()
})
