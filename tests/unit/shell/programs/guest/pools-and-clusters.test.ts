/** Tests resource pools, remote migration, disk import and storage scans. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

describe('--pool', () => {
  it('adds a new guest to the pool, and rejects an unknown pool', () => {
    const lab = openShell('pair');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('qm create 100 --pool web')).toBe(
      "403 Permission check failed (pool 'web' does not exist)\n",
    );
    expect(outputOf('qm list')).toBe('');
    outputOf(`pveum pool add web; qm create 100 --pool web; pct create 101 ${TEMPLATE} --pool web`);
    outputOf('qm clone 100 102 --full 1 --pool web');
    const members = outputOf('pvesh get /pools/web --output-format json');
    expect(members.match(/"vmid":\d+/g)).toEqual(['"vmid":100', '"vmid":101', '"vmid":102']);
    expect(outputOf('pvesh delete /pools/web')).toContain("pool 'web' is not empty (contains VM 100)");
    outputOf('qm destroy 100; qm destroy 102; pct destroy 101');
    expect(outputOf('pvesh delete /pools/web; pvesh get /pools --output-format json')).toBe('[]\n');
  });
});

describe('qm remote-migrate', () => {
  it("first checks the remote's reachability and identity, the permissions and the VMID", () => {
    const lab = openShell('pair');
    lab.run('PMX1', 'qm create 100');
    const to = (endpoint: string) =>
      lab.run('PMX1', `qm remote-migrate 100 100 '${endpoint}' --target-bridge vmbr0 --target-storage local`)
        .text;
    expect(to('host=192.0.2.99,apitoken=root@pam!move=x')).toBe(
      "500 Can't connect to 192.0.2.99:8006 (No route to host)\n",
    );
    expect(to('host=PMX2')).toContain(
      'target-endpoint.apitoken: property is missing and it is not optional\n',
    );
    expect(to('host=PMX2,apitoken=root@pam!move=x')).toContain('(certificate verify failed)\n');
    const info = lab.run('PMX2', 'pvenode cert info --output-format json').text;
    const fingerprint = /"filename":"pve-ssl.pem","fingerprint":"([^"]+)"/.exec(info)?.[1];
    const there = `host=PMX2,fingerprint=${fingerprint},apitoken=root@pam!move`;
    expect(to(`${there}=x`)).toBe("401 no such token 'move' for user 'root@pam'\n");
    const made = lab.run('PMX1', 'pveum user token add root@pam move --output-format json').text;
    expect(to(`${there}=x`)).toBe('401 invalid token value!\n');
    expect(to(`${there}=${/"value":"([^"]+)"/.exec(made)?.[1]}`)).toContain(
      "Guest with ID '100' already exists on remote cluster",
    );
    expect(lab.run('PMX1', 'qm remote-migrate 100 200 --target-bridge a --target-storage b').text).toContain(
      '400 not enough arguments\n',
    );
  });
});

describe('qm disk import', () => {
  it('writes an image to a storage of any type', () => {
    const lab = openShell('trio-ceph');
    lab.run('PMX1', 'qm create 200; echo begins >/root/a.raw; truncate -s 64M /root/a.raw');
    for (const storage of ['vm_nvme', 'local']) {
      const { text, exitCode } = lab.run('PMX1', `qm importdisk 200 /root/a.raw ${storage}`);
      expect([exitCode, text]).toEqual([0, expect.stringMatching(/unused\d: successfully imported disk /)]);
    }
    expect(lab.run('PMX1', 'head -n1 /var/lib/vz/images/200/vm-200-disk-0.raw').text).toBe('begins\n');
  });
});

describe('pvesm scan', () => {
  it("prints the error of each protocol's client", () => {
    const lab = openShell('pair');
    const scan = (args: string) => lab.run('PMX1', `pvesm scan ${args}`);
    expect(scan('nfs PMX2').text).toBe(
      "clnt_create: RPC: Program not registered\ncommand '/sbin/showmount --no-headers --exports 192.0.2.12' failed: exit code 1\n",
    );
    expect(scan('nfs nas').text).toBe("unable to resolve address for server 'nas'\n");
    const gone = scan('nfs 192.0.2.99');
    expect(gone.text).toContain('errno 113 (No route to host)\n');
    expect(gone.tookMs).toBeGreaterThan(3000);
    expect(scan('cifs PMX2').text).toContain('NT_STATUS_CONNECTION_REFUSED');
    expect(scan('iscsi 192.0.2.99')).toMatchObject({ text: '', exitCode: 0 });
    expect(scan('pbs 192.0.2.99 root@pam --password x').text).toBe(
      "error fetching datastores - 500 Can't connect to 192.0.2.99:8007 (No route to host)\n",
    );
    expect(scan('lvm').text).toBe('pve\n');
    expect(scan('lvmthin nope').text).toContain('  Volume group "nope" not found\n');
  });
});
