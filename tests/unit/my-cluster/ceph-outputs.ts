/** Generates Ceph's command output for a test cluster with a storage `vms` and one guest on it. */
import { corosyncConf } from './support.ts';

export interface CephDesign {
  /** For each node, the states of its OSDs, such as `up` or `down out`. A word `hdd` sets the class. */
  readonly osds?: readonly (readonly string[])[];
  /** The names of the monitors' nodes; a leading `-` marks one that is down. */
  readonly monitors?: readonly string[];
  readonly size?: number;
  readonly minSize?: number;
  readonly messages?: readonly string[];
  readonly groups?: string;
  readonly steps?: readonly object[];
}

/** Builds the `take` step of a CRUSH rule. */
export const take = (item_name = 'default') => ({ op: 'take', item: -1, item_name });
/** Builds a `choose` or `chooseleaf` step of a CRUSH rule. */
export const choose = (type: string, num = 0, op = 'chooseleaf_firstn') => ({ op, num, type });
export const withPrompt = (command: string, output: string) => `root@a:~# ${command}\n${output}\n`;

export function cephOutputs({
  osds = [['up'], ['up'], ['up']],
  monitors = ['a', 'b', 'c'],
  size = 3,
  minSize = 2,
  messages = [],
  groups = 'active+clean',
  steps,
}: CephDesign = {}) {
  const nodes = osds.map((_, at) => String.fromCharCode(97 + at));
  const all = osds.flat();
  const without = (word: string) => all.filter((state) => !state.includes(word)).length;
  const down = monitors.filter((name) => name.startsWith('-')).map((name) => name.slice(1));
  const quorum = monitors.filter((name) => !name.startsWith('-')).join();
  let id = 0;
  const rows = osds.flatMap((own, at) => [
    `-${3 + 2 * at}         1.00000      host ${nodes[at]}`,
    ...own.map((state) => {
      const [type, status] = [state.includes('hdd') ? 'hdd' : 'ssd', state.includes('down') ? 'down' : 'up'];
      return ` ${id}    ${type}  1.00000          osd.${id++}   ${status}   ${state.includes('out') ? '0' : '1.00000'}  1.00000`;
    }),
  ]);
  const status = [
    '  cluster:',
    '    id:     5f0c1d3e-0000-4000-8000-000000000000',
    `    health: HEALTH_${messages.length > 0 ? 'WARN' : 'OK'}`,
    ...messages.map((message) => `            ${message}`),
    ' \n  services:',
    `    mon: ${monitors.length} daemons, quorum ${quorum} (age 3h)${down.length > 0 ? `, out of quorum: ${down.join(', ')}` : ''}`,
    '    mgr: a(active, since 3h)',
    `    osd: ${all.length} osds: ${without('down')} up (since 1h), ${without('out')} in (since 2w)`,
    ' \n  data:',
    '    pools:   1 pools, 32 pgs',
    '    objects: 1.20k objects, 4.6 GiB',
    `    pgs:     32 ${groups}`,
    ' \n  io:',
    '    client:   1.3 KiB/s wr, 0 op/s rd, 0 op/s wr',
  ];
  const rules = [{ rule_id: 1, rule_name: 'own', type: 1, steps: [...(steps ?? []), { op: 'emit' }] }];
  return {
    cluster:
      corosyncConf(nodes) +
      withPrompt('cat /etc/pve/storage.cfg', 'rbd: vms\n\tcontent images\n\tpool vms') +
      withPrompt('qm list', '100 web running 512 8.00 2100') +
      withPrompt(
        'cat /etc/pve/nodes/a/qemu-server/100.conf',
        'memory: 512\nscsi0: vms:vm-100-disk-0,size=8G',
      ),
    status: withPrompt('ceph -s', status.join('\n')),
    tree: withPrompt(
      'ceph osd tree',
      [
        'ID  CLASS  WEIGHT   TYPE NAME  STATUS  REWEIGHT  PRI-AFF',
        '-1         3.00000  root default',
        ...rows,
      ].join('\n'),
    ),
    pools: withPrompt(
      'ceph osd pool ls detail',
      `pool 2 'vms' replicated size ${size} min_size ${minSize} crush_rule ${steps ? 1 : 0} object_hash rjenkins pg_num 32\n\tremoved_snaps_queue [2~1]`,
    ),
    rules: steps ? withPrompt('ceph osd crush rule dump', JSON.stringify(rules, undefined, 4)) : '',
  };
}

export const cephPaste = (design?: CephDesign) => Object.values(cephOutputs(design)).join('');
