/** `pvesh set /cluster/options`: writes `datacenter.cfg`. */
import { datacenterConfig } from '../../../simulator/pmxcfs/datacenter.ts';
import { DATACENTER_OPTIONS } from '../../../simulator/settings/datacenter-options.ts';
import { OFF, oneOf, propertyString } from '../../../simulator/settings/schemas.ts';
import { splitList } from '../../../simulator/settings/values.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { readFile, writeFile } from '../../files.ts';
import { expandNames } from '../../not-simulated.ts';
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { strerror } from '../../strerror.ts';
import type { Process } from '../../types.ts';

const PATH = '/etc/pve/datacenter.cfg';

function option(name: keyof typeof DATACENTER_OPTIONS, description: string): OptionDeclaration {
  return { ...DATACENTER_OPTIONS[name], name, description };
}

const CRS = option('crs', 'Cluster resource scheduling.');
const ha = oneOf('basic static');

const UNSIMULATED = `consent-text console description email_from fencing http_proxy keyboard language notify
  registered-tags tag-style u2f user-tag-access webauthn`;

function save(process: Process, { text: { delete: removed = '', ...changes } }: Parameters): void {
  const file = readFile(process, PATH);
  const comments = file.ok ? file.value.split('\n').filter((line) => line.startsWith('#')) : [];
  const settings = Object.entries({ ...datacenterConfig(process.ctx.world, process.host), ...changes })
    .filter(([key]) => !splitList(removed).includes(key))
    .map(([key, value]) => `${key}: ${value}`)
    .sort();
  const written = writeFile(process, PATH, [...comments, ...settings, ''].join('\n'));
  if (!written.ok) fail(`unable to open file '${PATH}' - ${strerror(written.errno)}`);
}

export const setClusterOptions: CommandDeclaration = {
  words: ['options'],
  implementedBy: 'PVE::API2::Cluster',
  arguments: [],
  options: [
    option('bwlimit', 'Bandwidth limits in KiB/s.'),
    { ...CRS, ...propertyString({ ha }), until: '7.4' },
    { ...CRS, ...propertyString({ ha, 'ha-rebalance-on-start': OFF }), since: '7.4', until: '9' },
    { ...CRS, since: '9' },
    { name: 'delete', type: 'string', isList: true, description: 'Settings to delete.' },
    option('ha', 'What happens to HA guests when a node shuts down.'),
    option('mac_prefix', 'Prefix of generated MAC addresses.'),
    option('max_workers', 'Parallel workers of bulk actions.'),
    option('migration', 'Type and network of migrations.'),
    option('migration_unsecure', 'Deprecated: use migration.'),
    option('next-id', 'Range of suggested VMIDs.'),
    { ...option('replication', 'Type and network of replication.'), since: '9' },
    ...expandNames(UNSIMULATED).map((name) => unsimulatedOption(name)),
  ],
  description: 'Set datacenter options.',
  *run(process, parameters) {
    yield* waitForDelivery(process.ctx, process.host);
    return underClusterLock(process, 'file-datacenter_cfg', undefined, () => save(process, parameters));
  },
};
