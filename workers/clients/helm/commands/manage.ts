// helm rollback, uninstall and test.
import { flagTable } from '#workers/lib/flags/flag-table.ts'
import type { Command } from '../command.ts'
import { fail, messageOf } from '../errors.ts'
import { applyFlags, waitFlags } from '../flags.ts'
import { Kube } from '../kube/kube.ts'
import { runHooks } from '../release/hooks.ts'
import { optionsOf } from '../release/options.ts'
import { printRelease } from '../release/print.ts'
import { rollback } from '../release/rollback.ts'
import { getRelease, updateRelease } from '../release/storage.ts'
import { uninstall } from '../release/uninstall.ts'

export const rollbackCommand: Command = {
  short: 'Return a release to an earlier revision',
  usage: '<RELEASE> [REVISION]',
  argCount: [1, 2],
  flags: { ...applyFlags, ...flagTable('cleanup-on-fail:bool history-max:int=10 server-side=auto') },
  async run(context) {
    const [name = '', revision = '0'] = context.args
    if (!/^\d+$/.test(revision))
      fail(`could not convert revision to a number: strconv.Atoi: parsing "${revision}": invalid syntax`)
    await rollback(await Kube.connect(context), name, Number(revision), (target) => optionsOf(context, target))
    context.out('Rollback was a success! Happy Helming!\n')
  },
}

export const uninstallCommand: Command = {
  short: 'Delete releases and their objects',
  usage: 'RELEASE_NAME [...]',
  argCount: [1],
  flags: {
    ...waitFlags,
    ...flagTable('cascade=background description dry-run:bool ignore-not-found:bool keep-history:bool'),
  },
  async run(context) {
    const { flags, args, out } = context
    const cascade = flags.string('cascade')
    const options = {
      ...optionsOf(context),
      keepHistory: flags.bool('keep-history'),
      ignoreNotFound: flags.bool('ignore-not-found'),
      description: flags.string('description'),
      propagationPolicy:
        ['Background', 'Foreground', 'Orphan'].find((policy) => policy.toLowerCase() === cascade) ??
        fail(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`),
    }
    const kube = await Kube.connect(context)
    for (const name of args) out(`${await uninstall(kube, name, options)}release "${name}" uninstalled\n`)
  },
}

export const testCommand: Command = {
  short: 'Run the test hooks of a release',
  usage: '[RELEASE]',
  argCount: [1, 1],
  flags: flagTable('filter:list logs:bool timeout:duration=5m0s'),
  async run(context) {
    const { flags, args, out } = context
    const kube = await Kube.connect(context)
    const release = await getRelease(kube, args[0] ?? '')
    const filters = flags.all('filter')
    const isSelected = (name: string): boolean =>
      !filters.includes(`!name=${name}`) &&
      (filters.includes(`name=${name}`) || !filters.some((one) => one.startsWith('name=')))
    const tests = (release.hooks ?? []).filter(({ name, events }) => events.includes('test') && isSelected(name))
    let logs = ''
    const readLogs = async (): Promise<void> => {
      for (const { name } of tests.filter(({ kind }) => kind === 'Pod' && flags.bool('logs')))
        logs += `POD LOGS: ${name}\n${await kube.readLog(`/api/v1/namespaces/${release.namespace}/pods/${name}/log`).catch(messageOf)}\n`
    }
    try {
      await runHooks(kube, tests, 'test', optionsOf(context, release), readLogs)
    } finally {
      await updateRelease(kube, release, release.info.status)
      printRelease(context, release, { hideNotes: true })
      if (logs) out(`\n${logs}`)
    }
  },
}
