/** `pvesh set /cluster/options`: writes `datacenter.cfg`. */
import { datacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import { DATACENTER_OPTIONS } from '#simulator/settings/datacenter-options.ts';
import { OFF, oneOf, propertyString } from '#simulator/settings/schemas.ts';
import { splitList } from '#simulator/settings/values.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { readFile, writeFile } from '../../files.ts';
import { expandNames } from '../../not-simulated.ts';
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import {
  type CommandDeclaration,
  deleteOption,
  type OptionDeclaration,
  type Parameters,
} from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { strerror } from '../../strerror.ts';
import type { Process } from '../../types.ts';

const PATH = '/etc/pve/datacenter.cfg';

function option(name: keyof typeof DATACENTER_OPTIONS, description: string): OptionDeclaration {
  return { ...DATACENTER_OPTIONS[name], name, description };
}

const CRS = option(
  'crs',
  'How the cluster resource scheduler chooses nodes for HA resources, such as ha=static.',
);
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
    option('bwlimit', 'Bandwidth limits in KiB/s for each kind of operation, such as migration=51200.'),
    { ...CRS, ...propertyString({ ha }), until: '7.4' },
    { ...CRS, ...propertyString({ ha, 'ha-rebalance-on-start': OFF }), since: '7.4', until: '9' },
    { ...CRS, since: '9' },
    deleteOption,
    option('ha', 'What happens to HA resources when their node shuts down, such as shutdown_policy=migrate.'),
    option('mac_prefix', 'Prefix for the MAC addresses that are generated for guests.'),
    option(
      'max_workers',
      'Maximum number of guests that a bulk action such as stopall processes at the same time.',
    ),
    option(
      'migration',
      'Encryption and network for migration traffic, such as secure,network=10.10.30.0/24.',
    ),
    option(
      'migration_unsecure',
      'Migrate without encryption. This is deprecated; set migration to insecure instead.',
    ),
    option('next-id', 'Range from which free VMIDs are suggested, such as lower=1000,upper=2000.'),
    {
      ...option(
        'replication',
        'Encryption and network for replication traffic, such as secure,network=10.10.30.0/24.',
      ),
      since: '9',
    },
    ...expandNames(UNSIMULATED).map((name) => unsimulatedOption(name)),
  ],
  description: 'Change the cluster-wide settings in datacenter.cfg.',
  *run(process, parameters) {
    yield* waitForDelivery(process.ctx, process.host);
    return underClusterLock(process, 'file-datacenter_cfg', undefined, () => save(process, parameters));
  },
};
