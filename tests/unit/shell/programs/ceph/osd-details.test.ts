/** Tests `pveceph osd details` and `ceph osd pool get`. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('a query for one OSD or pool', () => {
  it("reports the current state of the OSD's process, for local OSDs only", () => {
    const lab = openShell('trio-ceph');
    const run = (line: string) => lab.run('PMX1', line);
    const osd = () => JSON.parse(run('pveceph osd details 0 --output-format json').text).osd;
    expect(osd()).toMatchObject({ hostname: 'PMX1', version: '20.2.2 (tentacle)' });
    expect(run(`ps -p ${osd().pid} -o comm=`).text).toBe('ceph-osd\n');
    run('systemctl stop ceph-osd@0');
    expect(osd()).toMatchObject({ pid: 0, mem_usage: 0 });
    expect(run('pveceph osd details 1')).toMatchObject({
      text: "OSD '1' does not exists on host 'PMX1'\n",
      exitCode: 255,
    });
  });

  it('shows the current value of a pool setting', () => {
    const lab = openShell('trio-ceph');
    lab.run('PMX1', 'ceph osd pool set vm_nvme min_size 1');
    expect(lab.run('PMX2', 'ceph osd pool get vm_nvme min_size').text).toBe('min_size: 1\n');
  });
});
