/** The random administrator commands of a storm (a randomised fault test). */
import { CEPH_POOL, type DrawInt, GUESTS, type StormCluster, VMID_WITH_DISK } from './cluster.ts';
import { expectedVotesOverride, moveConfigOverride, type Override } from './excuses.ts';
import { pick, pickNode, UNITS } from './faults.ts';

export interface Command {
  /** The name under which the command is counted in the final statistics. */
  readonly name: string;
  readonly host: string;
  readonly line: string;
  /**
   * Set if the command bypasses a safeguard, as `pvecm expected 1` does. It determines which invariant violations are
   * then tolerated.
   */
  readonly override?: Override;
}

type CommandGenerator = (draw: DrawInt, cluster: StormCluster) => Command;

function onRandomNode(
  name: string,
  make: (draw: DrawInt, cluster: StormCluster) => string,
): CommandGenerator {
  return (draw, cluster) => ({ name, host: pickNode(draw, cluster), line: make(draw, cluster) });
}

const guest = (draw: DrawInt) => pick(draw, GUESTS);
const STATES = ['started', 'started', 'stopped', 'disabled'] as const;

const COMMAND_GENERATORS: readonly [CommandGenerator, ...CommandGenerator[]] = [
  onRandomNode('migrate', (draw, cluster) => `ha-manager migrate ${guest(draw)} ${pickNode(draw, cluster)}`),
  onRandomNode(
    'relocate',
    (draw, cluster) => `ha-manager relocate ${guest(draw)} ${pickNode(draw, cluster)}`,
  ),
  onRandomNode('request state', (draw) => `ha-manager set ${guest(draw)} --state ${pick(draw, STATES)}`),
  onRandomNode('hard stop', (draw) => `ha-manager crm-command stop ${guest(draw)} 0`),
  onRandomNode('maintenance', (draw, cluster) => {
    const how = pick(draw, ['enable', 'disable']);
    return `ha-manager crm-command node-maintenance ${how} ${pickNode(draw, cluster)}`;
  }),
  onRandomNode('reboot', () => 'reboot'),
  onRandomNode('restart unit', (draw) => `systemctl restart ${pick(draw, UNITS)}`),
];
const replicate = onRandomNode('replicate', (draw) => `pvesr schedule-now ${VMID_WITH_DISK}-${draw(0, 1)}`);
const setMinSize = onRandomNode(
  'min_size',
  (draw) => `ceph osd pool set ${CEPH_POOL} min_size ${pick(draw, [1, 1, 2])}`,
);

const MOVED_CONFIG = moveConfigOverride(VMID_WITH_DISK);

const OVERRIDES: readonly [CommandGenerator, ...CommandGenerator[]] = [
  (draw, cluster) => ({
    name: 'expected votes',
    host: pickNode(draw, cluster),
    line: 'pvecm expected 1',
    override: expectedVotesOverride,
  }),
  (draw, cluster) => {
    const host = pickNode(draw, cluster);
    const file = `/etc/pve/nodes/${pickNode(draw, cluster)}/qemu-server/${VMID_WITH_DISK}.conf`;
    return { name: 'move config', host, line: `mv ${file} /etc/pve/qemu-server/`, override: MOVED_CONFIG };
  },
];

/**
 * Returns a command that fills a pool with a volume that reserves nearly all of it (if that much is free), and the
 * repair command that destroys the volume.
 */
export function fillPool(
  draw: DrawInt,
  cluster: StormCluster,
): { readonly command: Command; readonly repair: Command } {
  const host = pickNode(draw, cluster);
  return {
    command: { name: 'fill pool', host, line: `zfs create -V ${draw(850, 859)}G tank/ballast` },
    repair: { name: 'empty pool', host, line: 'zfs destroy tank/ballast' },
  };
}

/** Returns a command that stops a random node's OSD, and the repair command that starts it. */
export function stopOsd(draw: DrawInt, cluster: StormCluster): ReturnType<typeof fillPool> {
  const host = pickNode(draw, cluster);
  const unit = `ceph-osd@${cluster.nodes.indexOf(host)}`;
  return {
    command: { name: 'stop OSD', host, line: `systemctl stop ${unit}` },
    repair: { name: 'start OSD', host, line: `systemctl start ${unit}` },
  };
}

/** Picks a random command. */
export function drawCommand(draw: DrawInt, cluster: StormCluster): Command {
  const storage = cluster.hasCeph ? [setMinSize, setMinSize, setMinSize] : [replicate];
  return pick(draw, [...COMMAND_GENERATORS, ...storage])(draw, cluster);
}

/** Picks a random command that removes a safeguard. */
export function drawOverride(draw: DrawInt, cluster: StormCluster): Command {
  return pick(draw, OVERRIDES)(draw, cluster);
}
