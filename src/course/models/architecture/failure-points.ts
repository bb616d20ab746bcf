/** Computes which guests stay available once power, network, nodes or disks have failed and HA has reacted. */
import { steadyState } from '#simulator/quorum/steady-state.ts';
import type { Architecture } from '../../three-architectures/architectures.ts';

export const QDEVICE_PLACES = ['none', 'guest', 'external'] as const;

export interface Setup {
  readonly architecture: Architecture;
  /** Whether the switch is redundant. Every device is connected to each switch and each UPS. */
  readonly hasSecondSwitch: boolean;
  readonly hasSecondUps: boolean;
  /** Dual node only: where the QDevice runs. `guest` is a VM on PMX1. */
  readonly qdevice: (typeof QDEVICE_PLACES)[number];
  /** Dual node only: Corosync uses two direct cables instead of the LAN. */
  readonly hasLinks: boolean;
  /** Dual node only: a backup saturates the LAN, which delays Corosync but not the QDevice's TCP connection. */
  readonly isLanBusy: boolean;
}

/** A component that can fail. For example, `disk1a` is the first disk of node 1. */
export type Part = `${'switch' | 'ups' | 'node' | 'link'}${number}` | `disk${number}${'a' | 'b'}` | 'qdevice';

export type Cause = 'power' | 'network' | 'server' | 'quorum' | 'disks' | 'minSize';

export interface GuestState {
  readonly name: string;
  readonly home: number;
  /** The node that the guest is on after HA has reacted. `home` is its original node. */
  readonly node: number;
  /** Why clients cannot use it. Absent when they can. */
  readonly cause?: Cause;
}

export interface Outcome {
  readonly nodes: readonly { readonly id: number; readonly state: 'up' | 'off' | 'blocked' | 'fenced' }[];
  readonly guests: readonly GuestState[];
  readonly hasPower: boolean;
  readonly hasLan: boolean;
  readonly isQdeviceUp: boolean;
  readonly service: 'running' | 'failover' | 'down';
}

const NODE_IDS = { 'single-node': [1], 'dual-node': [1, 2], ceph: [1, 2, 3] } as const;
const CEPH_MIN_SIZE = 2;

export const nodeIdsOf = (architecture: Architecture): readonly number[] => NODE_IDS[architecture];

/** Returns a node's disks: the two of a ZFS mirror, or the one OSD that each node of the Ceph lab has. */
export const disksOf = (architecture: Architecture, id: number): readonly Part[] =>
  architecture === 'ceph' ? [`disk${id}a`] : [`disk${id}a`, `disk${id}b`];

export const switchesOf = (setup: Setup): readonly Part[] =>
  setup.hasSecondSwitch ? ['switch1', 'switch2'] : ['switch1'];

export const upsOf = (setup: Setup): readonly Part[] => (setup.hasSecondUps ? ['ups1', 'ups2'] : ['ups1']);

export const linksOf = (setup: Setup): readonly Part[] =>
  setup.architecture === 'dual-node' && setup.hasLinks ? ['link1', 'link2'] : [];

export function partsOf(setup: Setup): readonly Part[] {
  const { architecture } = setup;
  const device: Part[] = architecture === 'dual-node' && setup.qdevice !== 'none' ? ['qdevice'] : [];
  const nodes = nodeIdsOf(architecture).flatMap((id): Part[] => [`node${id}`, ...disksOf(architecture, id)]);
  return [...switchesOf(setup), ...upsOf(setup), ...linksOf(setup), ...device, ...nodes];
}

function quorumOf(setup: Setup, works: (part: Part) => boolean) {
  const ids = nodeIdsOf(setup.architecture);
  const hasPower = upsOf(setup).some(works);
  const hasLan = hasPower && switchesOf(setup).some(works);
  const running = ids.filter((id) => hasPower && works(`node${id}`));
  const links = linksOf(setup);
  const areConnected = links.length > 0 ? links.some(works) : hasLan && !setup.isLanBusy;
  const hasDevice = partsOf(setup).includes('qdevice');
  const isGuest = setup.qdevice === 'guest';
  const isQdeviceUp = hasDevice && hasPower && works('qdevice') && (!isGuest || running.includes(1));
  const { tallies } = steadyState({
    votes: ids.map(() => 1),
    groups: areConnected && running.length > 0 ? [running] : running.map((id) => [id]),
    hasDevice,
    deviceClients: running.filter((id) => isQdeviceUp && (hasLan || (isGuest && id === 1))),
    previous: ids,
    forced: [],
  });
  const quorate = running.filter((id) => tallies.get(id)?.isQuorate);
  return { ids, hasPower, hasLan, isQdeviceUp, running, quorate };
}

export function outcomeOf(setup: Setup, failed: readonly Part[]): Outcome {
  const { architecture } = setup;
  const works = (part: Part) => !failed.includes(part);
  const { ids, running, quorate, ...shared } = quorumOf(setup, works);
  const hasData = (id: number) => disksOf(architecture, id).some(works);
  const causeOn = (node: number): Cause | undefined => {
    if (!shared.hasPower) return 'power';
    if (!shared.hasLan) return 'network';
    if (running.length === 0) return 'server';
    if (quorate.length === 0) return 'quorum';
    if (architecture === 'ceph')
      return quorate.filter(hasData).length < CEPH_MIN_SIZE ? 'minSize' : undefined;
    return hasData(node) ? undefined : 'disks';
  };
  const guest = (name: string, home: number): GuestState => {
    const node = quorate.includes(home) ? home : (quorate.at(-1) ?? home);
    const cause = causeOn(node);
    return { name, home, node, ...(cause ? { cause } : {}) };
  };
  const guests = [guest('VM 100', 1), guest('CT 101', Math.min(2, ids.length))];
  const stateOf = (id: number) => {
    if (!running.includes(id)) return 'off';
    if (quorate.includes(id)) return 'up';
    return guests.some(({ home }) => home === id) ? 'fenced' : 'blocked';
  };
  const recovery = guests.some(({ home, node }) => home !== node) ? 'failover' : 'running';
  return {
    ...shared,
    nodes: ids.map((id) => ({ id, state: stateOf(id) })),
    guests,
    service: guests.some(({ cause }) => cause) ? 'down' : recovery,
  };
}

/** The parts whose failure alone keeps a guest down until someone repairs them. */
export function singlePointsOf(setup: Setup): readonly Part[] {
  const idle = { ...setup, isLanBusy: false };
  return partsOf(idle).filter((part) => outcomeOf(idle, [part]).service === 'down');
}
