import { describe, expect, test } from 'vitest';
import { fillForm } from '#course/web-interface/action.ts';
import { addJob, editJob, removeJob, scheduleJob } from '#course/web-interface/actions/replication.ts';
import { replicationJobRows } from '#shell/api/replication.ts';
import { HA_AREA } from '#widgets/workbench/web-interface/panels/ha/index.ts';
import { expectRoundTrip, openClicker } from './clicker.ts';

const GUEST = `
PMX1# zpool create tank nvme0n1
PMX2# zpool create tank nvme0n1
PMX1# pvesm add zfspool vmdata --pool tank
PMX1# qm create 100 --scsi0 vmdata:4`;
const JOB = `${GUEST}\nPMX1# pvesr create-local-job 100-0 PMX2 --comment old`;

describe('replication by clicking', () => {
  test('adds, disables and removes a job', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, GUEST);
    const jobs = () => replicationJobRows(clicker.stage.world, 'PMX1');
    clicker.clickThrough(
      `PMX1# pvesr create-local-job 100-0 PMX2 --schedule '*/5' --comment 'it'\\''s $(here)'`,
    );
    expect(jobs()).toMatchObject([{ id: '100-0', target: 'PMX2', schedule: '*/5', comment: "it's $(here)" }]);
    expect(clicker.tab().dialog).toBeUndefined();
    clicker.clickThrough('PMX2# pvesr disable 100-0');
    expect(jobs()[0].disable).toBe(1);
    clicker.clickThrough('PMX1# pvesr enable 100-0; pvesr delete 100-0\n@ advance 3m');
    expect(jobs()).toEqual([]);
  });

  test('a second job to the same node is refused in the dialog', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, JOB);
    clicker.clickThrough('PMX1# pvesr create-local-job 100-1 PMX2');
    expect(clicker.tab().dialog.refusals['']).toMatch(/already exists/);
  });

  test('the target must be another node that is online', async () => {
    const clicker = await openClicker({ cluster: 'pair-qdevice' }, GUEST);
    const problem = (target: string) =>
      fillForm(addJob, clicker.context({ resource: 'qemu/100' }), { target }).problems.target;
    expect(problem('PMX2')).toBeUndefined();
    expect(problem('PMX1')).toBe('Node PMX1 is not allowed for this action!');
    clicker.clickThrough('PMX1# pvesr create-local-job 100-0 PMX1');
    expect(clicker.tab().dialog.refusals['']).toMatch(/Source and target must not be identical/);
    clicker.type('@ fault power-off PMX2\n@ advance 1m');
    expect(problem('PMX2')).toBe('Node PMX2 seems to be offline!');
  });

  test('every suggested schedule is valid, and nonsense is not', async () => {
    const context = (await openClicker({ cluster: 'pair' })).context({ resource: 'datacenter' });
    const problem = (schedule: string) => fillForm(addJob, context, { schedule }).problems.schedule;
    const { suggestions } = addJob.form(context, {}).fields.find(({ name }) => name === 'schedule');
    expect(suggestions.filter(({ value }) => problem(value))).toEqual([]);
    expect(problem('often')).toMatch(/invalid calendar event 'often'/);
  });

  test('"Schedule now" runs the job, as its row and its log show', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, `${JOB}\n@ advance 3m`);
    const context = () => clicker.context({ resource: 'qemu/100', row: '100-0' });
    const cells = () => HA_AREA.pages.qemu.replication(context())[0].rows[0].cells;
    const lastSync = cells()[5];
    clicker.clickThrough('PMX1# pvesr schedule-now 100-0\n@ advance 90s');
    expect(cells().slice(1, 5)).toMatchObject(['100', '0', 'PMX2', { text: 'OK' }]);
    expect(cells()[5] > lastSync).toBe(true);
    expect(HA_AREA.windows['replication.log'](context()).parts[0].lines.at(-1)).toMatch(
      /end replication job/,
    );
  });

  test('a node without a cluster has no list of jobs', async () => {
    const context = (await openClicker({ cluster: 'empty-pair' })).context({ resource: 'datacenter' });
    expect(HA_AREA.pages.datacenter.replication(context)).toEqual([
      { kind: 'message', title: 'Replication needs at least two nodes' },
    ]);
  });

  test('each dialog round-trips through its command', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, JOB);
    await expectRoundTrip(clicker, { action: addJob, resource: 'datacenter' });
    await expectRoundTrip(clicker, { action: addJob, resource: 'qemu/100' });
    for (const action of [editJob, removeJob, scheduleJob])
      await expectRoundTrip(clicker, { action, resource: 'node/PMX1', row: '100-0' });
  });
});
