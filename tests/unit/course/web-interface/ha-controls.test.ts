/** The HA controls that Proxmox VE 7 and 8 lack. */
import { describe, expect, test } from 'vitest';
import { parseSolution } from '#course/script/script.ts';
import { fillForm, isEnabled } from '#course/web-interface/action.ts';
import { findAction } from '#course/web-interface/actions/index.ts';
import { isEditable, type Values } from '#course/web-interface/form.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { haStatusRows } from '#shell/api/ha.ts';
import { haRuleRows } from '#shell/api/ha-rules.ts';
import { datacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import { describePath } from '#widgets/workbench/click-path/describe.ts';
import { statusParts } from '#widgets/workbench/web-interface/panels/ha/status.ts';
import { type Clicker, expectRoundTrip, openClicker } from './clicker.ts';

const PAIR = { cluster: 'pair-qdevice' };
const MANAGED = `PMX1# for i in 100 101 102; do qm create $i --memory 8192; ha-manager add vm:$i; done
  @ advance 3m`;
const TARGET = { resource: 'datacenter', row: 'vm:100' };
const CRM = 'PMX1# ha-manager crm-command';
const SET = 'PMX1# pvesh set /cluster/options';

const statusOf = (clicker: Clicker) => statusParts(clicker.context(TARGET))[0];
const pathOf = ({ stage }: Clicker, script: string) => clickPath(parseSolution(script), stage.world);
const dialog = (clicker: Clicker, id: string, values: Values = {}) =>
  fillForm(findAction(id), clicker.context(TARGET), values);
const field = (clicker: Clicker, id: string, label: string) =>
  dialog(clicker, id).form.fields.find((one) => one.label === label);

describe('Arm HA and Disarm HA', () => {
  test.each(['freeze', 'ignore'])('disarm with %s and arm again', async (mode) => {
    const clicker = await openClicker(PAIR, MANAGED);
    const enabled = () =>
      statusOf(clicker)
        .tools.filter((tool) => isEnabled(tool, clicker.context(TARGET)))
        .map(({ id }) => id);
    const secondRow = () => statusOf(clicker).rows[1].cells.join(' ');
    expect(enabled()).toEqual(['ha.freeze', 'ha.ignore', 'ha.crs']);
    clicker.clickThrough(`${CRM} disarm-ha ${mode}\n@ advance 1m`);
    expect(secondRow()).toBe(`fencing disarmed, resource mode: ${mode} (CRM watchdog released)`);
    expect(enabled()).toEqual(['ha.arm', 'ha.crs']);
    clicker.clickThrough(`${CRM} arm-ha\n@ advance 1m`);
    expect(secondRow()).toBe('fencing armed (CRM watchdog active)');
  });

  test('have click paths that name the buttons and the confirmation', async () => {
    const clicker = await openClicker(PAIR);
    const moves = pathOf(clicker, `${CRM} disarm-ha freeze\n${CRM} arm-ha`);
    const steps = describePath(moves, clicker.stage.world, 'de');
    expect(steps.map(({ crumbs, submit }) => [...crumbs.map(({ label }) => label), submit])).toEqual([
      ['Rechenzentrum', 'HA', 'HA entschärfen', 'Einfrieren', 'Ja'],
      ['Rechenzentrum', 'HA', 'HA scharf stellen', 'Ja'],
    ]);
  });
});

describe('CRS Settings', () => {
  const AUTO = 'ha=dynamic,ha-auto-rebalance=1';

  test('replaces the whole line, without the greyed-out fields', async () => {
    const clicker = await openClicker(PAIR);
    const saved = () => datacenterConfig(clicker.stage.world, 'PMX1').crs;
    await expectRoundTrip(clicker, { action: findAction('ha.crs'), ...TARGET });
    for (const crs of [`${AUTO},ha-auto-rebalance-margin=0`, 'ha-rebalance-on-start=1', 'ha=static']) {
      clicker.clickThrough(`${SET} --crs ${crs}`);
      expect(saved()).toBe(crs);
    }
    clicker.clickThrough(`${SET} --delete crs`);
    expect(saved()).toBeUndefined();
  });

  test('enables the fields step by step, and checks percentages', async () => {
    const clicker = await openClicker(PAIR);
    const on = { ha: 'static', 'ha-auto-rebalance': '1' };
    const editable = (values: Values) =>
      dialog(clicker, 'ha.crs', values).form.fields.filter(isEditable).length;
    expect([{}, { ha: 'static' }, on, { ...on, ha: 'basic' }].map(editable)).toEqual([2, 3, 7, 2]);
    const typed = { ...on, 'ha-auto-rebalance-threshold': '101', 'ha-auto-rebalance-margin': ' 7,5' };
    expect(dialog(clicker, 'ha.crs', typed).problems).toEqual({
      'ha-auto-rebalance-threshold': 'The maximum value for this field is 100',
    });
  });

  test.each([
    ['threshold=30', true],
    ['threshold=100', false],
    ['margin=10', true],
    ['margin=99', false],
  ])('reads %s as a percentage', async (setting, doesMove) => {
    const clicker = await openClicker(PAIR, MANAGED);
    clicker.clickThrough(`${SET} --crs ${AUTO},ha-auto-rebalance-${setting}\n@ advance 5m`);
    expect(haStatusRows(clicker.stage.world, 'PMX1').some(({ sid, node }) => sid && node === 'PMX2')).toBe(
      doesMove,
    );
  });

  test('leaves what it cannot express to the Shell', async () => {
    const clicker = await openClicker(PAIR);
    for (const crs of [
      'ha=fast',
      'a=1',
      'ha-auto-rebalance=1',
      `${AUTO},ha-auto-rebalance-margin=101`,
      'ha=static --max_workers 2',
    ])
      expect(pathOf(clicker, `${SET} --crs ${crs}`), crs).toMatchObject([{ kind: 'shell' }]);
  });
});

test('Remove purges the resource from its rules unless that is unticked', async () => {
  const clicker = await openClicker(PAIR, MANAGED);
  clicker.type('PMX1# ha-manager rules add node-affinity home --resources vm:100,vm:101,vm:102 --nodes PMX1');
  clicker.clickThrough('PMX1# ha-manager remove vm:100; ha-manager remove vm:101 --purge 0');
  expect(clicker.error()).toBeUndefined();
  expect(haRuleRows(clicker.stage.world, 'PMX1')).toMatchObject([{ resources: 'vm:101,vm:102' }]);
});

test('Auto-Rebalance and Avoid Nodes are marked as not simulated', async () => {
  const clicker = await openClicker(PAIR);
  expect(field(clicker, 'ha.add', 'Auto-Rebalance')).toMatchObject({ initial: '1', isNotSimulated: true });
  expect(field(clicker, 'node-affinity.add', 'Affinity')).toMatchObject({
    initial: 'positive',
    options: [
      { label: 'Prefer Nodes (positive)' },
      { label: 'Avoid Nodes (negative)', isNotSimulated: true },
    ],
  });
});

test.each(['7.3', '8.4'] as const)('Proxmox VE %s has none of these controls', async (release) => {
  const clicker = await openClicker({ ...PAIR, release }, MANAGED);
  expect(statusOf(clicker).tools).toEqual([]);
  expect(field(clicker, 'ha.add', 'Auto-Rebalance')).toBeUndefined();
  expect(dialog(clicker, 'ha.remove').form.fields).toEqual([]);
  for (const line of [
    `${CRM} disarm-ha freeze`,
    `${CRM} arm-ha`,
    `${SET} --crs ha=static`,
    'PMX1# ha-manager remove vm:100 --purge 0',
  ])
    expect(pathOf(clicker, line), line).toMatchObject([{ kind: 'shell' }]);
});
