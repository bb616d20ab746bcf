/** Add and Remove of storages, as `pvesm` does them. Only pools of ZFS can be added here. */
import { zfsPoolRows } from '../../../../shell/api/zfs-pools.ts';
import type { Form, Order, Tool } from '../panel.ts';
import type { Viewer } from '../viewer.ts';
import { optionsFor, removeTool, toolOf } from './lines.ts';

/** Undefined when this node has no pool. */
function addPoolOrder({ world, host, text }: Viewer): Order | undefined {
  const pools = zfsPoolRows(world, host).map(({ name }) => name);
  const [first] = pools;
  if (first === undefined) return undefined;
  const form: Form = {
    title: `${text('add')}: ZFS`,
    fields: [
      {
        kind: 'text',
        name: 'id',
        label: 'ID',
        value: '',
        isRequired: true,
        pattern: '[a-zA-Z][a-zA-Z0-9_.\\-]*[a-zA-Z0-9]',
      },
      {
        kind: 'choice',
        name: 'pool',
        label: 'ZFS Pool',
        value: first,
        options: optionsFor(pools),
      },
      { kind: 'switch', name: 'sparse', label: text('thinProvision'), value: '0' },
    ],
    submit: text('add'),
    linesFor: ({ id, pool, sparse }) => [
      `pvesm add zfspool ${id} --pool ${pool} --content images,rootdir${sparse === '1' ? ' --sparse 1' : ''}`,
    ],
  };
  return { kind: 'ask', host, form };
}

/** The buttons above the storages of the cluster. */
export function storageTools(viewer: Viewer): Tool[] {
  return [toolOf(`${viewer.text('add')}: ZFS`, addPoolOrder(viewer)), removeTool(viewer, 'pvesm remove')];
}
