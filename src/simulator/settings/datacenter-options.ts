/** The simulated options of `datacenter.cfg`, as the newest release has them. */
import { each, formatted, INTEGER, integer, NUMBER, OFF, oneOf, propertyString } from './schemas.ts';

const AMOUNT = { ...NUMBER, minimum: 0 };
const PERCENT = { ...AMOUNT, maximum: 100 };
const TRAFFIC = propertyString(
  { type: oneOf('secure insecure'), network: formatted('CIDR network', /^[\da-f.:]+\/\d+$/i) },
  'type',
);

export const DATACENTER_OPTIONS = {
  bwlimit: propertyString(each('clone default migration move restore', AMOUNT)),
  crs: propertyString({
    ha: oneOf('basic static dynamic'),
    'ha-rebalance-on-start': OFF,
    'ha-auto-rebalance': OFF,
    'ha-auto-rebalance-threshold': PERCENT,
    'ha-auto-rebalance-method': oneOf('bruteforce topsis'),
    'ha-auto-rebalance-hold-duration': AMOUNT,
    'ha-auto-rebalance-margin': PERCENT,
  }),
  ha: propertyString({ shutdown_policy: oneOf('freeze failover conditional migrate') }),
  mac_prefix: formatted('unicast MAC address prefix', /^[\da-f][02468ace](?::[\da-f]{2}){0,2}:?$/i),
  max_workers: integer(1),
  migration: TRAFFIC,
  migration_unsecure: OFF,
  'next-id': propertyString({ lower: INTEGER, upper: INTEGER }),
  replication: TRAFFIC,
} as const;
