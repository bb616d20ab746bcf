/**
 * Generates a drill's names and IP addresses from a seed. Changing the lists or the names of the random streams
 * breaks existing links.
 */
import { drawInt } from '#simulator/kernel/random.ts';

const NODE_NAMES = [
  ['pve1', 'pve2', 'pve3'],
  ['hv01', 'hv02', 'hv03'],
  ['node-a', 'node-b', 'node-c'],
  ['px11', 'px12', 'px13'],
  ['elbe', 'isar', 'main'],
  ['atlas', 'rhea', 'titan'],
];
const GUEST_NAMES = ['erp', 'wiki', 'mail', 'shop', 'crm', 'git', 'intranet', 'files'];
const POOLS = ['tank', 'vault', 'ssdpool', 'zdata'];
const STORAGES = ['vmdata', 'guests', 'zfs-vm', 'ssd-zfs'];
const CLUSTERS = ['prod', 'office', 'campus', 'plant'];
const LANS = ['192.0.2', '198.51.100', '203.0.113'];

/** Returns the values of a drill's placeholders. `a`, `b` and `c` are the nodes in a seeded order. */
export function namesOf(seed: number) {
  const kernel = { seed, streams: {} };
  const draw = (stream: string, min: number, max: number) => drawInt(kernel, stream, min, max);
  const shuffle = <T>(stream: string, items: readonly T[]) =>
    items
      .map((item) => ({ item, rank: draw(stream, 0, 1e9) }))
      .sort((one, other) => one.rank - other.rank)
      .map(({ item }) => item);
  const pick = (stream: string, items: readonly string[]) => shuffle(stream, items)[0] ?? '';

  const scheme = shuffle('scheme', NODE_NAMES)[0] ?? [];
  // The third name stays third, so that a pair has no gap in its names.
  const [a = '', b = ''] = shuffle('roles', scheme.slice(0, 2));
  const c = scheme[2] ?? '';
  const lan = pick('lan', LANS);
  const ring = draw('ring', 10, 99);
  const firstOctet = draw('octet', 2, 9) * 10 + 1;
  const address = (network: string, node: string) => `${network}.${firstOctet + scheme.indexOf(node)}`;
  const [ring0, ring1] = [`10.${ring}.10`, `10.${ring}.20`];
  const [vmName = '', vm2Name = ''] = shuffle('guests', GUEST_NAMES);
  const [disk1 = '', disk2 = '', disk3 = '', spare = ''] = shuffle('disks', ['sdc', 'sdd', 'sde', 'sdf']);
  const vm = draw('vmid', 100, 480);
  const pool = pick('pool', POOLS);
  return {
    a,
    b,
    c,
    vmName,
    vm2Name,
    pool,
    disk1,
    disk2,
    disk3,
    spare,
    lan,
    ring0,
    ring1,
    aIp: address(lan, a),
    aRing0: address(ring0, a),
    aRing1: address(ring1, a),
    bIp: address(lan, b),
    bRing0: address(ring0, b),
    bRing1: address(ring1, b),
    cIp: address(lan, c),
    cRing0: address(ring0, c),
    cRing1: address(ring1, c),
    qdevice: 'zeuge',
    qdeviceIp: `${lan}.${firstOctet + 8}`,
    freeOctet: String(draw('free', 110, 240)),
    cluster: pick('cluster', CLUSTERS),
    storage: pick('storage', STORAGES),
    vm: String(vm),
    vm2: String(vm + draw('vmid', 1, 20)),
    volume: `${pool}/vm-${vm}-disk-0`,
    serial: `S${draw('serial', 4000, 9999)}N`,
  };
}

export type Names = Readonly<ReturnType<typeof namesOf>>;
