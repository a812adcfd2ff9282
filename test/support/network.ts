import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import type { Direction } from './tcp-proxy.ts'

/**
 * Whether this machine can create networks with their own packet filters. That needs Linux, root, ip and nft.
 */
export const hasNetworks =
  spawnSync(
    'unshare',
    ['--net', '/bin/sh', '-c', 'ip link add here type veth peer name there && nft add table inet plenum'],
    { stdio: 'ignore' },
  ).status === 0

/** A network namespace, connected to this machine by a link on which packets can be dropped. */
export interface Network {
  /** The namespace's address, and this machine's address as seen from it. */
  readonly address: string
  readonly host: string
  /** The namespace, in the form that nsenter takes. */
  readonly namespace: string
  /** Silently drops packets to (`questions`) or from (`answers`) this port of the host. */
  lose(port: number, direction: Direction): void
  /** Stops dropping the packets. */
  heal(port: number): void
  close(): void
}

/** The rules that drop packets for the ports in two sets. */
const filter = `
  table inet plenum {
    set questions { type inet_service; }
    set answers { type inet_service; }
    chain output { type filter hook output priority 0; tcp dport @questions drop; }
    chain input { type filter hook input priority 0; tcp sport @answers drop; }
  }`

/** Creates a network. It is removed when this process exits, at the latest. */
export async function openNetwork(): Promise<Network> {
  // A namespace lives as long as a process is in it. This one runs until its input ends.
  const keeper = spawn('unshare', ['--net', '/bin/sh', '-c', 'echo; read -r _'], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  await once(keeper.stdout, 'data')
  const pid = keeper.pid ?? 0
  const namespace = `/proc/${pid}/ns/net`
  const cable = `plenum${pid}`
  // Each process gets four addresses from the carrier-grade NAT range (RFC 6598).
  const first = (100 << 24) + (64 << 16) + (pid % 2 ** 20) * 4
  const [host = '', address = ''] = [1, 2].map((n) =>
    [24, 16, 8, 0].map((bits) => ((first + n) >>> bits) & 255).join('.'),
  )
  const within = (command: string, input = ''): void => {
    execFileSync('nsenter', [`--net=${namespace}`, '/bin/sh', '-ec', command], { input })
  }
  const here = (...args: string[]): void => void execFileSync('ip', args)
  here('link', 'add', cable, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', String(pid))
  here('address', 'add', `${host}/30`, 'dev', cable)
  here('link', 'set', cable, 'up')
  within(`ip address add ${address}/30 dev eth0; ip link set lo up; ip link set eth0 up; nft -f -`, filter)
  const change = (how: 'add' | 'delete', port: number, set: string): string =>
    `${how} element inet plenum ${set} { ${port} }\n`
  const both = ['questions', 'answers']
  return {
    address,
    host,
    namespace,
    lose(port, direction) {
      const sets = direction === 'both' ? both : [direction]
      within('nft -f -', sets.map((set) => change('add', port, set)).join(''))
    },
    heal(port) {
      // Only existing elements can be deleted.
      within('nft -f -', both.map((set) => change('add', port, set) + change('delete', port, set)).join(''))
    },
    close: () => keeper.stdin.end(),
  }
}
