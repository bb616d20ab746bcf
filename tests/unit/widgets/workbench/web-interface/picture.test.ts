import { describe, expect, it } from 'vitest';
import { taskDescription } from '#widgets/workbench/web-interface/task-description.ts';
import { clusterLogTable, clusterTaskTable, taskView } from '#widgets/workbench/web-interface/task-log.ts';
import { contextMenuOf, panelOf } from '#widgets/workbench/web-interface/view-model.ts';
import { cellTexts, webInterfaceOf } from './browser.ts';

function pairWithVm() {
  const pair = webInterfaceOf('pair');
  pair.run('PMX1', 'qm create 100 --name web1');
  pair.run('PMX2', 'true');
  return pair;
}

const machine = { resource: 'qemu/100' };
const NO_ROUTE = { kind: 'message', title: 'No route to host (595)', mark: 'error' };

describe('the web interface', () => {
  it('has the tree of Server View, with the guest below its node', () => {
    const { items } = pairWithVm().look();
    expect(items.slice(0, 3).map(({ label, level, mark }) => [label, level, mark])).toEqual([
      [expect.stringMatching(/^Datacenter \(.+\)$/), 1, undefined],
      ['PMX1', 2, 'online'],
      ['100 (web1)', 3, 'stopped'],
    ]);
    expect(items.map(({ label }) => label)).toContain('local (PMX2)');
  });

  it('distinguishes a disabled button from one that is not simulated', () => {
    const { buttons } = pairWithVm().look(machine).panel;
    const stateOf = (name) => {
      const { gesture, isEnabled } = buttons.find(({ label }) => label === name);
      return [gesture !== undefined, isEnabled];
    };
    expect(['Start', 'Shutdown', 'Console'].map(stateOf)).toEqual([
      [true, true],
      [true, false],
      [false, false],
    ]);
  });

  it('offers the Shell of a node only where there is a terminal', () => {
    const { look } = pairWithVm();
    const place = { resource: 'node/PMX2', page: 'shell' };
    expect(look(place).panel.page).toBe('shell');
    expect(contextMenuOf(look(), 'node/PMX2', true).at(-1)).toMatchObject([{ gesture: { page: 'shell' } }]);
    const { page, buttons } = look({ ...place, hasShell: false }).panel;
    expect(page).toBe('summary');
    expect(buttons.find(({ label }) => label === 'Shell')).toMatchObject({ gesture: undefined });
  });

  it('has the menu of its release', () => {
    const belowHa = (scenario) =>
      webInterfaceOf(scenario)
        .look()
        .panel.menu.flatMap(({ id, parent }) => (parent === 'ha' ? [id] : []));
    expect(belowHa('pair')).toEqual(['ha-rules', 'fencing']);
    expect(belowHa('pair-7.3')).toEqual(['ha-groups', 'fencing']);
  });

  it('shows a failed node only as unreachable', () => {
    const { fault, advance, look } = pairWithVm();
    const { upid } = clusterTaskTable(look()).rows[0];
    expect(look().panel.parts[0].tiles[0]).toMatchObject({
      mark: 'online',
      text: expect.stringMatching(/Yes$/),
    });
    fault({ kind: 'power-off', host: 'PMX1' });
    advance(30_000);
    expect(look({ host: 'PMX2', lang: 'de' }).panel.parts[0].tiles).toMatchObject([
      { mark: 'offline', text: expect.stringMatching(/Quorate: Nein$/) },
      { counts: [{ count: 1 }, { count: 1 }] },
    ]);
    advance(300_000);
    const seen = look({ ...machine, host: 'PMX2' });
    const markOf = (id) => seen.items.find((item) => item.id === id).mark;
    expect(['node/PMX1', 'qemu/100'].map(markOf)).toEqual(['offline', 'unknown']);
    expect(seen.panel.title).toBe("Virtual Machine 100 on node 'PMX1'");
    for (const resource of ['qemu/100', 'node/PMX1', 'storage/PMX1/local'])
      expect(look({ resource, host: 'PMX2' }).panel.parts).toEqual([NO_ROUTE]);
    expect(taskView(seen, upid)).toMatchObject({ output: NO_ROUTE, result: undefined });
  });

  it('shows a bare tick or dash under Enabled for a replication job, and names it for screen readers', () => {
    const { run, look } = pairWithVm();
    const enabled = () => look({ page: 'replication' }).panel.parts[0].rows[0].cells[0];
    run('PMX1', 'printf "local: 100-0\\n\\ttarget PMX2\\n" > /etc/pve/replication.cfg');
    expect(enabled()).toEqual({ text: '', mark: 'available', label: 'Yes' });
    run('PMX1', 'pvesr disable 100-0');
    expect(enabled()).toEqual({ text: '–', label: 'No' });
  });

  it("names the button for a service's log as Proxmox VE does", () => {
    const { panel, text } = pairWithVm().look({ resource: 'node/PMX1', page: 'system' });
    expect(text(panel.parts[0].tools.at(-1).label)).toBe('Service System Log');
  });

  it('drops a selection, a dialog and a task that no longer exist', () => {
    const { run, look } = pairWithVm();
    const dialog = { ...machine, action: 'guest.notes' };
    expect(look({ ...machine, dialog }).tab).toMatchObject({ ...machine, dialog });
    run('PMX1', 'qm destroy 100');
    const task = 'UPID:PMX1:00000001:00000001:00000001:qmstart:100:root@pam:';
    expect(look({ ...machine, dialog, task }).tab).toMatchObject({
      resource: 'datacenter',
      dialog: undefined,
      task: undefined,
    });
    expect(look({ resource: 'storage/PMX2/gone' }).panel.title).toBe("Node 'PMX2'");
  });

  it('renders a page whose resources were removed from the World since the last repaint', () => {
    const { run, look } = pairWithVm();
    run('PMX1', 'pvesm add dir spare --path /mnt/spare --content images');
    const before = look();
    const menus = ['qemu/100', 'storage/PMX1/spare', 'datacenter'].map((resource) => look({ resource }));
    run('PMX1', ['qm destroy 100', 'pvesm remove spare']);
    for (const { tab, panel } of menus)
      for (const { id } of panel.menu) {
        const pages = { qemu: id, storage: id, datacenter: id };
        expect(panelOf(before, { ...tab, pages }, true).title).toBe(panel.title);
      }
  });

  it.each(['empty-pair', 'pair-7.3', 'trio-ceph', 'talk-screenshot'] as const)(
    '%s has content on every simulated page',
    (scenario) => {
      const { look } = webInterfaceOf(scenario);
      for (const { id: resource } of look().items) {
        for (const { id: page, isSimulated } of look({ resource, hasShell: false }).panel.menu) {
          if (!isSimulated) continue;
          const { panel } = look({ resource, page });
          expect(panel.page).toBe(page);
          expect(panel.parts.length, `${resource} > ${page}`).toBeGreaterThan(0);
        }
      }
    },
  );
});

describe('tasks', () => {
  it('are listed, logged and shown with their output', () => {
    const { run, advance, look } = pairWithVm();
    advance(2000);
    run('PMX1', 'qm start 100');
    const [latest] = clusterTaskTable(look({ host: 'PMX2' })).rows;
    expect(cellTexts(latest).slice(2)).toEqual(['PMX1', 'root@pam', 'VM 100 - Start', 'OK']);
    expect(cellTexts(clusterLogTable(look()).rows[0]).slice(-2)).toEqual([
      'info',
      `end task ${latest.upid} OK`,
    ]);
    const { title, output, status } = taskView(look(), latest.upid);
    expect([title, output.lines.at(-1)]).toEqual(['Task viewer: VM 100 - Start', 'TASK OK']);
    expect(cellTexts(status.rows[0])).toEqual(['Status', 'stopped: OK']);
  });

  it('have the descriptions of Proxmox VE', () => {
    const viewer = webInterfaceOf('pair').look();
    const expected = {
      'qmigrate 100': 'VM 100 - Migrate',
      'qmdelsnapshot 100': 'VM 100 - Delete Snapshot',
      'qmsuspend 100': 'VM 100 - Hibernate',
      'vzumount 101': 'CT 101 - Unmount',
      'hastart 100': 'HA 100 - Start',
      'srvrestart corosync': 'SRV corosync - Restart',
      'zfscreate tank': 'ZFS Storage tank - Create',
      'cephcreateosd sdb': 'Ceph OSD sdb - Create',
      'cephfscreate cephfs': 'CephFS cephfs - Create',
      'cephsetpool vm': 'Ceph Pool vm - Edit',
      'vzdump 100': 'VM/CT 100 - Backup',
      vzdump: 'Backup Job',
      clusterjoin: 'Join Cluster',
      startall: 'Bulk start VMs and Containers',
      'unheard of': 'unheard of',
    };
    for (const [task, description] of Object.entries(expected)) {
      const [type, id = ''] = task.split(' ');
      expect(taskDescription(viewer, { type, id })).toBe(description);
    }
  });
});
