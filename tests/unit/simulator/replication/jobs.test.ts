/** Tests which volumes a replication job copies, and jobs in unusual states. */
import { describe, expect, it } from 'vitest';
import { MINUTE_MS, pairWithVm } from '../pair-terminal.ts';

const CREATE = 'pvesr create-local-job 100-0 PMX2';
const RUN = 'pvesr run --id 100-0 --verbose';

describe('the volumes of a job', () => {
  it('exclude shared storage and disks of other guests', () => {
    const { outputOf } = pairWithVm();
    outputOf('pvesm add dir common --path /srv/common --content images --shared 1');
    outputOf(
      'pvesm alloc vmdata 113 vm-113-disk-0 1G; qm set 100 --scsi1 common:1 --scsi2 vmdata:vm-113-disk-0',
    );
    expect(outputOf('qm config 100')).toMatch(/scsi1: common:.*\nscsi2: vmdata:vm-113/);
    expect(outputOf(`${CREATE}; ${RUN}`)).toContain('volumes => vmdata:vm-100-disk-0\n');
  });

  it('lose their replica when they get replicate=0', () => {
    const { outputOf, datasets } = pairWithVm();
    outputOf(`qm set 100 --scsi1 vmdata:1; ${CREATE}; ${RUN}`);
    expect(datasets('PMX2')).toHaveLength(2);
    expect(outputOf(`qm set 100 --scsi1 vmdata:vm-100-disk-1,replicate=0; ${RUN}`)).toContain(
      "(remote_prepare_local_job) 100-0: delete stale volume 'vmdata:vm-100-disk-1'",
    );
    expect(datasets('PMX2')).toEqual(['tank/vm-100-disk-0']);
    outputOf(`pvesr delete 100-0; ${RUN}`);
    expect(outputOf('zfs list -t snapshot')).toBe('no datasets available\n');
  });

  it('cannot include a bind mount', () => {
    const { outputOf, addContainer } = pairWithVm();
    addContainer();
    outputOf('mkdir /srv/data; pct set 101 --mp0 /srv/data,mp=/data');
    expect(outputOf('pvesr create-local-job 101-0 PMX2')).toBe(
      "unable to replicate mountpoint type 'bind'\n",
    );
  });
});

describe('a job', () => {
  it.each([
    ['9.2', false],
    ['8.4', false],
    ['7.3', true],
  ] as const)('that is disabled and then deleted on %s stays: %s', (release, stays) => {
    const { outputOf, advance } = pairWithVm('pair', release);
    outputOf(`${CREATE}; pvesr disable 100-0; pvesr delete 100-0`);
    advance(2 * MINUTE_MS);
    expect(outputOf('pvesr list').includes('100-0')).toBe(stays);
  });

  it('that targets its own node has no status', () => {
    const { outputOf } = pairWithVm();
    outputOf(`${CREATE}; sed -i 's/target PMX2/target PMX1/' /etc/pve/replication.cfg`);
    expect(outputOf('pvesr list')).toContain('100-0');
    expect(outputOf('pvesr status; pvesh get /nodes/PMX1/replication')).not.toContain('100-0');
  });

  it('names the network that it uses', () => {
    const { outputOf } = pairWithVm();
    outputOf("echo 'migration: secure,network=192.0.2.0/24' >> /etc/pve/datacenter.cfg");
    expect(outputOf(`${CREATE}; ${RUN}`)).toContain(
      'using secure transmission over 192.0.2.0/24, rate limit: none',
    );
  });

  it('follows UTC if its schedule says so', () => {
    const { outputOf } = pairWithVm();
    outputOf(`${CREATE} --schedule '21:00 UTC'; ${RUN}`);
    expect(outputOf('pvesr status')).toContain('2026-03-02_22:00:00');
  });

  it('logs its failure, and so does a scheduler without quorum', () => {
    const { outputOf, advance, fault } = pairWithVm();
    outputOf('zpool destroy tank', 'PMX2');
    outputOf(CREATE);
    advance(2 * MINUTE_MS);
    expect(outputOf('journalctl -u pvescheduler')).toMatch(
      /pvescheduler\[\d+\]: 100-0: got unexpected replication job error - command '/,
    );
    fault({ kind: 'power-off', host: 'PMX2' });
    advance(6 * MINUTE_MS);
    expect(outputOf('journalctl -u pvescheduler')).toContain(
      "replication: cfs-lock 'file-replication_cfg' error: no quorum!",
    );
  });
});
