import { describe, expect, test } from 'vitest';
import {
  addJob,
  editJob,
  removeJob,
  scheduleJob,
} from '../../../../src/course/clicks/actions/replication.ts';
import { replicationJobRows } from '../../../../src/shell/api/replication.ts';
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

  test('each dialog goes to its command and back', async () => {
    const clicker = await openClicker({ cluster: 'pair' }, JOB);
    expectRoundTrip(clicker, { action: addJob, resource: 'datacenter' });
    expectRoundTrip(clicker, { action: addJob, resource: 'qemu/100' });
    for (const action of [editJob, removeJob, scheduleJob])
      expectRoundTrip(clicker, { action, resource: 'node/PMX1', row: '100-0' });
  });
});
