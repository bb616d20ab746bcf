import { describe, expect, test } from 'vitest';
import { parseSolution } from '#course/script/script.ts';
import { isEnabled } from '#course/web-interface/action.ts';
import { rebootNode, shutDownNode } from '#course/web-interface/actions/node/power.ts';
import { restartService, startService, stopService } from '#course/web-interface/actions/node/services.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { isWebInterfaceUp } from '#course/web-interface/press.ts';
import { tasksOfNode } from '#shell/api/tasks.ts';
import { isUnitActive } from '#simulator/os/units.ts';
import { NODE_AREA } from '#widgets/workbench/web-interface/panels/node/index.ts';
import { serviceLog, systemLog } from '#widgets/workbench/web-interface/panels/node/journal.ts';
import { expectRoundTrip, openClicker } from './clicker.ts';

const PAIR = { cluster: 'pair-qdevice' };
const NODE = { resource: 'node/PMX2' };

describe('a node by clicking', () => {
  test('Reboot and Shutdown act on the selected node, not on that of the tab', async () => {
    const clicker = await openClicker(PAIR);
    const answering = () => ['PMX1', 'PMX2'].filter((host) => isWebInterfaceUp(clicker.stage.world, host));
    clicker.click({ host: 'PMX1', ...NODE, action: rebootNode.id });
    clicker.type('@ advance 20s');
    expect(answering()).toEqual(['PMX1']);
    clicker.type('@ advance 5m');
    expect(answering()).toEqual(['PMX1', 'PMX2']);
    clicker.clickThrough('PMX1# shutdown -h now\n@ advance 5m');
    expect(answering()).toEqual(['PMX2']);
  });

  test('stops and starts a service, each as a task', async () => {
    const clicker = await openClicker(PAIR);
    clicker.clickThrough('PMX2# systemctl stop corosync.service');
    expect(isUnitActive(clicker.stage.world, 'PMX2', 'corosync')).toBe(false);
    await expectRoundTrip(clicker, { action: startService, ...NODE, host: 'PMX2', row: 'corosync' });
    clicker.clickThrough('PMX2# systemctl start corosync; systemctl restart pvestatd ssh');
    expect(isUnitActive(clicker.stage.world, 'PMX2', 'corosync')).toBe(true);
    const tasks = tasksOfNode(clicker.stage.world, 'PMX2').map(
      ({ type, id, status }) => `${type} ${id} ${status}`,
    );
    expect(tasks).toEqual(
      expect.arrayContaining([
        'srvstop corosync OK',
        'srvstart corosync OK',
        'srvrestart pvestatd OK',
        'srvrestart sshd OK',
      ]),
    );
    expect(isEnabled(stopService, clicker.context({ ...NODE, row: 'pve-cluster' }))).toBe(false);
  });

  test('commands that the real pages do not offer fall back to the Shell', async () => {
    const { stage } = await openClicker(PAIR);
    const script = `
      PMX1# systemctl stop pve-cluster
      PMX1# systemctl start pveproxy
      PMX1# systemctl restart corosync corosync-qdevice
      PMX1# shutdown -r +5
      zeuge# systemctl restart cron
      zeuge# reboot`;
    expect(clickPath(parseSolution(script), stage.world).map(({ kind }) => kind)).toEqual(
      Array(6).fill('shell'),
    );
  });

  test('each button round-trips through its command', async () => {
    const clicker = await openClicker(PAIR);
    for (const action of [rebootNode, shutDownNode, stopService, restartService])
      await expectRoundTrip(clicker, { action, ...NODE, row: 'pve-ha-crm' });
  });

  test('the System Log ends with the same lines as journalctl', async () => {
    const clicker = await openClicker(PAIR, 'PMX2# systemctl restart corosync\n@ advance 1m');
    const { length } = clicker.stage.world.output;
    clicker.type('PMX2# journalctl -n 20 --no-pager');
    const printed = clicker.stage.world.output
      .slice(length)
      .map(({ text }) => text)
      .join('');
    const [{ lines }] = systemLog(clicker.context(NODE));
    expect(printed).toContain(lines.slice(-20).join('\n'));
    const [log] = serviceLog(clicker.context({ ...NODE, row: 'corosync' })).parts;
    expect(log.lines.join('\n')).toMatch(/corosync\[\d+\]/);
    expect(log.lines.join('\n')).not.toMatch(/pmxcfs\[/);
  });

  test('Network lists the bridge with its address', async () => {
    const [{ rows }] = NODE_AREA.pages.node.network((await openClicker(PAIR)).context(NODE));
    expect(rows.find(({ id }) => id === 'vmbr0').cells.slice(1, 6)).toEqual([
      'Linux Bridge',
      'Yes',
      'Yes',
      'eno1',
      expect.stringMatching(/^[\d.]+\/24$/),
    ]);
  });
});
