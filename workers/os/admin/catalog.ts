// The administration commands by name. Each group loads on first use.
import type { Program } from '../../simulation/host.ts'
import type { Commands } from './command.ts'

const groups: Readonly<Record<string, () => Promise<{ commands: Commands }>>> = {
  'aa-status apparmor_parser': () => import('./apparmor.ts'),
  'chroot nsenter': () => import('./chroot.ts'),
  lsns: () => import('./lsns.ts'),
  'lsmod modprobe rmmod': () => import('./modprobe.ts'),
  'df findmnt mount mountpoint sync umount': () => import('./mount.ts'),
  'kill killall pgrep pidof pkill': () => import('./kill.ts'),
  ps: () => import('./ps.ts'),
  'free nproc uptime': () => import('./resources.ts'),
  'getenforce sestatus setenforce': () => import('./selinux.ts'),
  'mkswap swapoff swapon': () => import('./swap.ts'),
  sysctl: () => import('./sysctl.ts'),
  ip: () => import('../net/commands/ip.ts'),
  'iptables iptables-restore iptables-save': () => import('../net/commands/iptables.ts'),
  'ipset ipvsadm': () => import('../net/commands/ipvsadm.ts'),
  nft: () => import('../net/commands/nft.ts'),
  'lsof netstat ss': () => import('../net/commands/sockets.ts'),
  apk: () => import('../packages/apk.ts'),
  'apt apt-cache apt-get apt-mark': () => import('../packages/apt.ts'),
  dpkg: () => import('../packages/dpkg.ts'),
  'dnf rpm yum': () => import('../packages/yum.ts'),
  journalctl: () => import('../systemd/journalctl.ts'),
  'hostnamectl poweroff reboot service shutdown systemctl': () => import('../systemd/systemctl.ts'),
  'addgroup adduser': () => import('../users/adduser.ts'),
  'getent groups id whoami': () => import('../users/id.ts'),
  'newgrp nologin su sudo': () => import('../users/sudo.ts'),
  'groupadd groupdel useradd userdel usermod': () => import('../users/useradd.ts'),
}

export const adminPrograms: ReadonlyMap<string, Program> = new Map(
  Object.entries(groups).flatMap(([names, load]) =>
    names
      .split(' ')
      .map((name): [string, Program] => [name, async (host) => (await host.load(load)).commands[name]?.(host)]),
  ),
)
