/** The registry of computed numbers that lessons refer to by name instead of hard-coding them. */
import { cephValues } from './ceph-values.ts';
import { chainValues } from './chain-values.ts';
import { dualNodeValues } from './dual-node-values.ts';
import { formulaValues } from './formula-values.ts';
import { measuredValues } from './measured-values.ts';
import { migrationValues } from './migration-values.ts';
import { mttrValues } from './mttr-values.ts';
import { rebuildValues } from './rebuild-values.ts';
import { stagesValues } from './stages-values.ts';
import { tableValues } from './table-values.ts';
import type { WorkedValue, WorkedValues } from './worked-value.ts';
import { zfsLimitsValues } from './zfs-limits-values.ts';
import { zfsValues } from './zfs-values.ts';

const valuesByTopic: Readonly<Record<string, WorkedValues>> = {
  formula: formulaValues,
  table: tableValues,
  chain: chainValues,
  mttr: mttrValues,
  migration: migrationValues,
  rebuild: rebuildValues,
  zfs: zfsValues,
  'zfs-limits': zfsLimitsValues,
  stages: stagesValues,
  'dual-node': dualNodeValues,
  ceph: cephValues,
  measured: measuredValues,
};

/** Every name: `<lesson>/<value>`, e.g. `formula/server.a`. */
export const workedNames: readonly string[] = Object.entries(valuesByTopic).flatMap(([topic, values]) =>
  Object.keys(values).map((name) => `${topic}/${name}`),
);

/** Returns the value with that name. Throws if there is none. */
export function workedValue(name: string): WorkedValue {
  const [topic = '', key = ''] = name.split('/');
  const value = valuesByTopic[topic]?.[key];
  if (!value)
    throw new Error(`<Value of="${name}" />: no such value. They stand in src/site/figures/worked/.`);
  return value;
}
