/** Options of the real Proxmox VE commands that are neither simulated nor declared. */
import { rejectIfListed } from '../not-simulated.ts';
import type { Process } from '../types.ts';
import { type CommandDeclaration, isOptionTooNew } from './declaration.ts';

const POOL = '--{crush_rule,pg_num_min,target_size,target_size_ratio}';

export const UNSIMULATED: Readonly<Record<string, string>> = {
  'ha-manager add': '--auto-rebalance',
  'ha-manager groupadd': '--type',
  'ha-manager groupset': '--digest',
  'ha-manager rules set': '--digest',
  'ha-manager set': '--{auto-rebalance,digest}',
  'pve-firewall start': '--debug',
  'pveceph init': '--{cluster-network,disable_cephx,pg_bits}',
  'pveceph mon create': '--monid',
  'pveceph osd create': '--{db_dev,db_dev_size,encrypted,osds-per-device,wal_dev,wal_dev_size}',
  'pveceph pool create': `${POOL} --erasure-coding`,
  'pveceph pool destroy': '--remove_ecprofile',
  'pveceph pool set': POOL,
  'pvedaemon start': '--debug',
  'pvenode acme plugin set': '--digest',
  'pvenode config set': '--digest',
  'pvenode task log': '--download',
  'pveproxy start': '--debug',
  'pvescheduler start': '--debug',
  'pvesr prepare-local-job': '--{force,parent_snapname,scan}',
  'pvesr update': '--digest',
  'pvestatd start': '--debug',
  'pveum passwd': '--confirmation-password',
  'pveum realm modify': '--digest',
  'pveum realm sync': '--{full,purge}',
  'pveum user token modify': '--delete',
  'qm import': '--delete',
  'qm start': '--{nets-host-mtu,with-conntrack-state}',
  'qm stop': '--migratedfrom',
  'spiceproxy start': '--debug',
};

/** Throws `NotSimulated` if a command line that failed to parse contains an option listed in `UNSIMULATED`. */
export function rejectUnsimulatedOptions(
  process: Process,
  tool: string,
  command: CommandDeclaration,
  args: readonly string[],
): void {
  const undeclared = UNSIMULATED[[tool, ...(command.aliasOf ?? command.words)].join(' ')] ?? '';
  for (const word of args) {
    const [, name] = /^--?([^=]+)/.exec(word) ?? [];
    if (name !== undefined && !isOptionTooNew(process, name)) rejectIfListed(undeclared, `--${name}`);
  }
}
