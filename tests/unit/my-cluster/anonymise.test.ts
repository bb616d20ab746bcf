import { expect, it } from 'vitest';
import { anonymise } from '#my-cluster/anonymise.ts';
import { inventorySchema } from '#my-cluster/inventory.ts';
import { clusterOf, corosyncConf } from './support.ts';

/** The only strings that an anonymised link keeps. Their formats cannot contain a name. */
const KEPT = {
  schedule: '*/15',
  job: '100-0',
  key: 'hostpci0',
  unflushedDisks: 'scsi0',
  machine: '10.1',
  date: '2026-03-02',
};

/**
 * Builds a value with every field of the schema and a planted name in every string, so that new fields are covered
 * automatically.
 */
function planted(schema, path: string[]): unknown {
  const { def } = schema;
  const key = path.at(-1);
  if (def.type === 'optional') return planted(def.innerType, path);
  if (def.type === 'array') return [planted(def.element, path)];
  if (def.type === 'enum') return Object.values(def.entries)[0];
  if (def.type === 'boolean') return true;
  if (def.type === 'number') return [1, 200].find((number) => schema.safeParse(number).success);
  if (def.type === 'string') return KEPT[key] ?? `planted-${path.join('-')}`;
  if (def.type !== 'object') throw new Error(`No sample for the ${def.type} at ${path.join('.')}.`);
  return Object.fromEntries(
    Object.entries(def.shape).map(([name, field]) => [name, planted(field, [...path, name])]),
  );
}

it('leaves no planted name in any field of the inventory', () => {
  const inventory = inventorySchema.parse(planted(inventorySchema, []));
  expect(JSON.stringify(inventory)).toContain('planted-guests-ties-value');
  const json = JSON.stringify(anonymise(inventory));
  expect(json.match(/planted[\w-]*/g)).toBeNull();
  expect(inventorySchema.safeParse(JSON.parse(json)).error).toBeUndefined();
});

it('keeps the alphabetical order of the nodes, by which HA breaks ties', () => {
  const { inventory } = clusterOf(corosyncConf([...'kjihgfedcba']));
  const names = anonymise(inventory).nodes.map(({ name }) => name);
  expect(names).toEqual(names.toSorted().reverse());
  expect(names.at(-1)).toBe('node01');
});

it('keeps the meaning of Ceph’s messages without their names', () => {
  const messages = ['1/3 mons down, quorum alpha,beta', '1 host (2 osds) down', 'clock skew on 2001:db8::7'];
  const ceph = { messages, flags: ['noout'], monitors: [], osds: [], pools: [] };
  expect(anonymise({ ...clusterOf(corosyncConf(['alpha'])).inventory, ceph }).ceph).toMatchObject({
    messages: ['1/3 mons down, quorum …', '1 host (2 osds) down', 'clock skew …'],
    flags: ['noout'],
  });
});
