/** The buttons for a selected ZFS pool: Detail and Destroy. */
import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { isForNode, storagesOf } from '#simulator/storage/config.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { leafViews, poolTree } from '#simulator/zfs/views/pool-tree.ts';
import { type Action, type Context, confirmIdField, contextOf } from '../../action.ts';
import type { Values } from '../../form.ts';
import type { LabelText } from '../../labels.ts';
import { wipeCommand } from './disks.ts';
import { type Commands, chainLine } from './fields.ts';

/** Stands in for the texts where only the commands matter. */
const labelKeys: LabelText = Object.assign((key: string): string => key, { plural: String });

function selectedPool({ world, node, row = '' }: Context) {
  return poolByName(world, node, row);
}

/**
 * Returns the commands that remove this node from each storage on the pool. A storage with no other node is deleted.
 */
function storageCleanup({ world, node, row, resources }: Context): Commands {
  const members = resources.flatMap((one) => (one.type === 'node' ? [one.node] : []));
  return storagesOf(world, node)
    .filter((one) => one.type === 'zfspool' && one.properties.pool === row && isForNode(one, node))
    .map(({ id, nodes = members }) => {
      const others = nodes.filter((name) => name !== node).sort();
      return others.length > 0 ? ['pvesm', 'set', id, '--nodes', others.join()] : ['pvesm', 'remove', id];
    });
}

function diskCleanup(context: Context): Commands {
  const { world, node } = context;
  const pool = selectedPool(context);
  if (!pool) return [];
  const { vdevs, caches, spares } = poolTree(world, node, pool);
  const leaves = [...Object.values(vdevs).flat(), ...caches]
    .flatMap((view) => leafViews(view))
    .map(({ vdev }) => vdev);
  const paths = [...leaves, ...spares.map(({ leaf }) => leaf)].flatMap((leaf) => {
    const device = leaf.type === 'leaf' ? blockDevice(world, node, leaf.path) : undefined;
    if (leaf.type !== 'leaf' || device?.disk === undefined) return [];
    return [leaf.isWholeDisk ? `/dev/${device.disk}` : device.path];
  });
  return paths.length > 0 ? [wipeCommand(context, paths)] : [];
}

function cleanup(context: Context, values: Values): Commands {
  return [
    ...(values['cleanup-config'] === '1' ? storageCleanup(context) : []),
    ...(values['cleanup-disks'] === '1' ? diskCleanup(context) : []),
  ];
}

const CLEANUPS = ['0', '1'].flatMap((disks) =>
  ['0', '1'].map((config) => ({ 'cleanup-disks': disks, 'cleanup-config': config })),
);

export const showPool: Action = {
  id: 'zfs.detail',
  label: 'zfs.detail',
  needsRow: true,
  isEnabled: (context) => selectedPool(context) !== undefined,
};

export const destroyPool: Action = {
  id: 'zfs.destroy',
  label: 'destroy',
  menu: 'more',
  needsRow: true,
  showsTask: true,
  readsChain: true,
  isEnabled: (context) => selectedPool(context) !== undefined,
  form({ text, row = '' }) {
    return {
      title: text('confirm'),
      question: `ZFS Pool ${row} - ${text('remove')}`,
      fields: [
        confirmIdField(text, row),
        { kind: 'switch', name: 'cleanup-disks', label: text('disk.cleanup'), initial: '1' },
        { kind: 'switch', name: 'cleanup-config', label: text('storage.cleanup'), initial: '1' },
      ],
      submit: text('remove'),
    };
  },
  request(context, values) {
    const { node, row = '' } = context;
    const line = chainLine([['zpool', 'destroy', row], ...cleanup(context, values)]);
    return { host: node, line, task: { type: 'zfsremove', id: row } };
  },
  recognize({ host, words: [program, verb, row, ...others], chain }, world) {
    if (program !== 'zpool' || verb !== 'destroy' || row === undefined || others.length > 0) return undefined;
    const target = { resource: `node/${host}`, row };
    const context = contextOf({ world, host, text: labelKeys }, target);
    const chosen = CLEANUPS.find((values) => chainLine(cleanup(context, values)) === chainLine(chain));
    return (
      chosen && [{ host, ...target, page: 'zfs', action: 'zfs.destroy', values: { confirm: row, ...chosen } }]
    );
  },
};
