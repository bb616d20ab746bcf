import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseSolution } from '#course/script/script.ts';
import { fillForm } from '#course/web-interface/action.ts';
import { createGroup, editGroup, removeGroup } from '#course/web-interface/actions/ha/groups.ts';
import {
  addResource,
  editResource,
  manageHa,
  removeResource,
} from '#course/web-interface/actions/ha/resources.ts';
import { NODE_RULE_ACTIONS, RESOURCE_RULE_ACTIONS } from '#course/web-interface/actions/ha/rules.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { haResourceRows, haStatusRows } from '#shell/api/ha.ts';
import { haGroupRows, haRuleRows } from '#shell/api/ha-rules.ts';
import { HA_AREA } from '#widgets/workbench/web-interface/panels/ha/index.ts';
import { type Clicker, expectRoundTrip, openClicker } from './clicker.ts';

const PAIR = { cluster: 'pair-qdevice' };
const GUESTS = 'PMX1# qm create 100 --name web1; qm create 101; qm create 102';
const MANAGED = `${GUESTS}\nPMX1# ha-manager add vm:100 --comment old; ha-manager add vm:101`;
const DATACENTER = { resource: 'datacenter' };
const NODES = { nodes: fc.constantFrom('PMX1', 'PMX1:2,PMX2:1', 'PMX2:1000,PMX1') };

const service = ({ stage }: Clicker) => haStatusRows(stage.world, 'PMX2').find(({ sid }) => sid === 'vm:100');
const rowsOf = (clicker: Clicker, page: string) =>
  HA_AREA.pages.datacenter[page](clicker.context(DATACENTER)).map(({ rows }) =>
    rows.map(({ cells }) => cells),
  );
const kindsOf = ({ stage }: Clicker, script: string) =>
  clickPath(parseSolution(script), stage.world).map(({ kind }) => kind);

describe('HA resources by clicking', () => {
  test('adds, edits and removes a resource', async () => {
    const clicker = await openClicker(PAIR, GUESTS);
    clicker.clickThrough(`PMX1# ha-manager add 100 --max_restart 3 --comment '$(a) b'\n@ advance 90s`);
    expect(rowsOf(clicker, 'ha')[1]).toEqual([
      ['vm:100', 'started', 'PMX1', 'web1', '3', '1', 'Yes', 'Yes', '$(a) b'],
    ]);
    clicker.clickThrough('PMX2# ha-manager set vm:100 --failback 0 --delete comment');
    expect(clicker.request().line).toBe('ha-manager set vm:100 --failback 0 --delete comment');
    expect(service(clicker)).toMatchObject({ failback: 0, max_restart: 3, comment: undefined });
    clicker.clickThrough('PMX1# ha-manager remove 100');
    expect(haResourceRows(clicker.stage.world, 'PMX1')).toEqual([]);
  });

  test('only Request State "disabled" clears the error state', async () => {
    const clicker = await openClicker(
      PAIR,
      `PMX1# zpool create tank nvme0n1; pvesm add zfspool vmdata --pool tank
       PMX1# qm create 100 --scsi0 vmdata:4; zfs destroy tank/vm-100-disk-0
       PMX1# ha-manager add vm:100 --max_restart 0 --max_relocate 0
       @ advance 3m`,
    );
    expect(service(clicker).state).toBe('error');
    clicker.clickThrough('PMX1# ha-manager set vm:100 --state stopped');
    expect(clicker.tab().dialog.refusals['']).toMatch(/must be disabled and fixed first/);
    clicker.clickThrough('PMX1# ha-manager set vm:100 --state disabled\n@ advance 30s');
    expect(service(clicker).state).toBe('disabled');
  });

  test('"Manage HA" adds a guest, and edits one that is managed', async () => {
    const clicker = await openClicker(PAIR, GUESTS);
    const manage = (values) => {
      clicker.click({ host: 'PMX1', resource: 'qemu/101', action: manageHa.id, values });
      return clicker.request().line;
    };
    expect(manage({})).toBe('ha-manager add vm:101 --state started');
    expect(manage({ state: 'stopped' })).toBe('ha-manager set vm:101 --state stopped');
    expect(clicker.error()).toBeUndefined();
  });

  test('the dialog offers only unmanaged guests, and gives its hints', async () => {
    const clicker = await openClicker(PAIR, MANAGED);
    const { form, problems } = fillForm(addResource, clicker.context(DATACENTER), {
      state: 'disabled',
      max_restart: '11',
    });
    expect(form.fields[0].options.map(({ value }) => value)).toEqual(['102']);
    expect(form.notes.map(({ text }) => text)).toEqual([
      expect.stringMatching(/^Disabling the resource/),
      expect.stringMatching(/^At least three quorum votes/),
      expect.stringMatching(/does not count the QDevice/),
    ]);
    expect(Object.keys(problems)).toEqual(['guest', 'max_restart']);
  });
});

describe('affinity rules by clicking', () => {
  test('a new rule gets a generated id, by which it is edited and removed', async () => {
    const clicker = await openClicker(PAIR, MANAGED);
    const rules = () => haRuleRows(clicker.stage.world, 'PMX1');
    clicker.clickThrough(
      'PMX1# ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1',
    );
    const [{ rule }] = rules();
    expect(rule).toMatch(/^ha-rule-[0-9a-f]{8}-[0-9a-f]{4}$/);
    clicker.clickThrough(`PMX1# ha-manager rules set node-affinity ${rule} --strict --disable`);
    expect(rules()).toMatchObject([{ resources: 'vm:100', nodes: 'PMX1:2,PMX2:1', strict: '1' }]);
    expect(rowsOf(clicker, 'ha-rules')[0][0][0].text).toBe('No');
    clicker.clickThrough(`PMX1# ha-manager rules set node-affinity ${rule} --delete disable`);
    expect(rowsOf(clicker, 'ha-rules')).toMatchObject([
      [[{ text: 'Yes' }, { text: 'OK' }, 'Yes', 'vm:100', 'PMX1:2,PMX2:1', '']],
      [],
    ]);
    clicker.clickThrough(`PMX1# ha-manager rules remove ${rule}`);
    expect(rules()).toEqual([]);
  });

  test('an infeasible rule is refused at its field', async () => {
    const clicker = await openClicker(PAIR, MANAGED);
    const add = 'PMX1# ha-manager rules add resource-affinity apart --affinity negative --resources';
    clicker.clickThrough(`${add} vm:100`);
    expect(clicker.tab().dialog.refusals).toHaveProperty('resources');
    clicker.clickThrough(`${add} vm:100,vm:101`);
    expect(haRuleRows(clicker.stage.world, 'PMX1')).toMatchObject([{ affinity: 'negative' }]);
  });

  test('a priority must be a number from 0 to 1000', async () => {
    const context = (await openClicker(PAIR, MANAGED)).context(DATACENTER);
    const problemOf = (nodes: string) => fillForm(NODE_RULE_ACTIONS.add, context, { nodes }).problems.nodes;
    expect(problemOf('PMX1:0,PMX2')).toBeUndefined();
    expect(problemOf('PMX1:1001')).toMatch(/maximum value for this field is 1000/);
    expect(problemOf('PMX1:-1')).toMatch(/minimum value for this field is 0/);
    expect(problemOf('PMX1:1.5')).toMatch(/not a valid number/);
  });
});

test.each(['7.3', '8.4'] as const)('Proxmox VE %s has groups in place of rules', async (release) => {
  const clicker = await openClicker({ ...PAIR, release }, GUESTS);
  clicker.clickThrough(`
    PMX1# ha-manager groupadd home --nodes PMX1:2,PMX2:1 --restricted
    PMX1# ha-manager add vm:100 --group home
    PMX1# ha-manager groupset home --nofailback 1 --restricted 0`);
  expect(rowsOf(clicker, 'ha-groups')).toEqual([[['home', 'No', 'Yes', 'PMX1:2,PMX2:1', '']]]);
  expect(
    kindsOf(clicker, 'PMX1# ha-manager set vm:100 --failback 0\nPMX1# ha-manager rules remove a'),
  ).toEqual(['shell', 'shell']);
  for (const action of [createGroup, editGroup, removeGroup])
    await expectRoundTrip(clicker, { action, ...DATACENTER, row: 'home', values: NODES });
  await expectRoundTrip(clicker, { action: editResource, ...DATACENTER, row: 'vm:100' });
  clicker.clickThrough('PMX1# ha-manager groupremove home');
  expect(clicker.tab().error).toMatch(/used by service 'vm:100'/);
  clicker.clickThrough('PMX1# ha-manager set vm:100 --delete group; ha-manager groupremove home');
  expect(haGroupRows(clicker.stage.world, 'PMX1')).toEqual([]);
});

test('each dialog of Proxmox VE 9 round-trips through its command', async () => {
  const clicker = await openClicker(
    PAIR,
    `${MANAGED}
     PMX1# ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1,PMX2 --strict 1
     PMX1# ha-manager rules add resource-affinity apart --resources vm:100,vm:101 --affinity negative`,
  );
  for (const action of [addResource, editResource, removeResource])
    await expectRoundTrip(clicker, { action, ...DATACENTER, row: 'vm:100' });
  for (const action of Object.values(NODE_RULE_ACTIONS))
    await expectRoundTrip(clicker, { action, ...DATACENTER, row: 'home', values: NODES });
  for (const action of Object.values(RESOURCE_RULE_ACTIONS))
    await expectRoundTrip(clicker, { action, ...DATACENTER, row: 'apart' });
  expect(
    kindsOf(
      clicker,
      'PMX1# ha-manager groupadd a1 --nodes PMX1\nPMX1# ha-manager set vm:100 --auto-rebalance 0',
    ),
  ).toEqual(['shell', 'shell']);
});
