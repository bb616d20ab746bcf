/** `pvesh set /cluster/options`: writes `datacenter.cfg`. */
import { datacenterConfig } from '../../../simulator/pmxcfs/datacenter.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { readFile, writeFile } from '../../files.ts';
import { expandNames } from '../../not-simulated.ts';
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import {
  type CommandDeclaration,
  enumValidator,
  type OptionDeclaration,
  type Parameters,
} from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { splitList } from '../../pve-cli/parameters.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { strerror } from '../../strerror.ts';
import type { Process } from '../../types.ts';

type Check = (value: string) => string | undefined;

const PATH = '/etc/pve/datacenter.cfg';
const UNKNOWN = 'property is not defined in schema and the schema does not allow additional properties';

const oneOf = (words: string): Check => enumValidator(words.split(' '));
const typed =
  (type: string, pattern: RegExp): Check =>
  (value) =>
    pattern.test(value) ? undefined : `type check ('${type}') failed - got '${value}'`;
const formatted =
  (what: string, pattern: RegExp): Check =>
  (value) =>
    pattern.test(value) ? undefined : `invalid format - value does not look like a valid ${what}`;
const number = typed('number', /^\d+(?:\.\d+)?$/);
const integer = typed('integer', /^\d+$/);
const boolean = typed('boolean', /^(?:[01]|on|off|yes|no|true|false)$/i);
const TRAFFIC = { type: oneOf('secure insecure'), network: formatted('CIDR network', /^[\da-f.:]+\/\d+$/i) };

/** Declares an option whose value is a property string (`key=value,…`). The key `type=` may be omitted. */
function propertyStringOption(
  name: string,
  description: string,
  checks: Readonly<Record<string, Check>>,
): OptionDeclaration {
  const refuse = (text: string) => {
    const problems = text.split(',').flatMap((part) => {
      const [key = '', value = ''] =
        !part.includes('=') && checks.type ? ['type', part] : part.split(/=(.*)/s);
      const problem = Object.hasOwn(checks, key) ? checks[key]?.(value) : UNKNOWN;
      return problem === undefined ? [] : `${name}.${key}: ${problem}`;
    });
    return problems.length === 0 ? undefined : ['invalid format - format error', ...problems].join('\n');
  };
  return { name, type: 'string', description, refuse };
}

const crs = (checks: Readonly<Record<string, Check>>) =>
  propertyStringOption('crs', 'Cluster resource scheduling.', checks);
const CRS_OPTIONS: readonly OptionDeclaration[] = [
  { ...crs({ ha: oneOf('basic static') }), until: '7.4' },
  { ...crs({ ha: oneOf('basic static'), 'ha-rebalance-on-start': boolean }), since: '7.4', until: '9' },
  {
    ...crs({
      ha: oneOf('basic static dynamic'),
      'ha-auto-rebalance': boolean,
      'ha-auto-rebalance-hold-duration': number,
      'ha-auto-rebalance-margin': number,
      'ha-auto-rebalance-method': oneOf('bruteforce topsis'),
      'ha-auto-rebalance-threshold': number,
      'ha-rebalance-on-start': boolean,
    }),
    since: '9',
  },
];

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
    propertyStringOption('bwlimit', 'Bandwidth limits in KiB/s.', {
      clone: number,
      default: number,
      migration: number,
      move: number,
      restore: number,
    }),
    ...CRS_OPTIONS,
    { name: 'delete', type: 'string', isList: true, description: 'Settings to delete.' },
    propertyStringOption('ha', 'What happens to HA guests when a node shuts down.', {
      shutdown_policy: oneOf('freeze failover conditional migrate'),
    }),
    {
      name: 'mac_prefix',
      type: 'string',
      refuse: formatted('unicast MAC address prefix', /^[\da-f][02468ace](?::[\da-f]{2}){0,2}:?$/i),
      description: 'Prefix of generated MAC addresses.',
    },
    { name: 'max_workers', type: 'integer', minimum: 1, description: 'Parallel workers of bulk actions.' },
    propertyStringOption('migration', 'Type and network of migrations.', TRAFFIC),
    { name: 'migration_unsecure', type: 'boolean', description: 'Deprecated: use migration.' },
    propertyStringOption('next-id', 'Range of suggested VMIDs.', { lower: integer, upper: integer }),
    { ...propertyStringOption('replication', 'Type and network of replication.', TRAFFIC), since: '9' },
    ...expandNames(UNSIMULATED).map((name) => unsimulatedOption(name)),
  ],
  description: 'Set datacenter options.',
  *run(process, parameters) {
    yield* waitForDelivery(process.ctx, process.host);
    return underClusterLock(process, 'file-datacenter_cfg', undefined, () => save(process, parameters));
  },
};
