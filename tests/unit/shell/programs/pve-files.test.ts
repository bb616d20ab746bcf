/** Tests reading and editing files in `/etc/pve`, where a change on one node takes effect on all. */
import { describe, expect, it } from 'vitest';
import { referenceCluster } from './reference-cluster.ts';

/** The expected tree, without ceph.conf (created with Ceph) and jobs.cfg (created with the first backup job). */
const TREE = `/etc/pve/
  authkey.pub  corosync.conf  datacenter.cfg  replication.cfg  storage.cfg  user.cfg  vzdump.cron
  firewall/  ha/  mapping/  nodes/  priv/  sdn/  virtual-guest/
  local -> nodes/pve1   lxc -> nodes/pve1/lxc   qemu-server -> nodes/pve1/qemu-server
  nodes/pve1/{lrm_status,lxc,openvz,priv,pve-ssl.key,pve-ssl.pem,qemu-server}
  .clusterlog  .debug  .members  .rrd  .version  .vmlist
`;

const REPLICATION = `local: 100-0
\ttarget pve2
\tschedule */1
\tsource pve1

`;

describe('samples of the command reference', () => {
  /** Creates a cluster with a VM whose disk is replicated to the other node. */
  function replicated() {
    const cluster = referenceCluster({ nodes: 2 });
    for (const host of ['pve1', 'pve2']) {
      cluster.run(host, 'truncate -s 1G /root/disk; zpool create tank /root/disk').text;
    }
    cluster.run('pve1', 'pvesm add zfspool tank --pool tank --sparse 1; qm create 100 --scsi0 tank:1').text;
    cluster.run('pve1', "pvesr create-local-job 100-0 pve2 --schedule '*/1'").text;
    return cluster;
  }

  it('the contents of /etc/pve', () => {
    const { run } = replicated();
    const [, ...lines] = TREE.split('\n').map((line) => line.trim());
    const there = run('pve1', 'ls -1AF /etc/pve').text.split('\n');
    for (const name of lines.filter((line) => !/[>{]/.test(line)).flatMap((line) => line.split(/ +/)))
      expect(there).toContain(name);
    const links = lines.find((line) => line.includes('->')) ?? '';
    for (const link of links.split(/ {2,}/))
      expect(run('pve1', 'ls -l /etc/pve').text).toContain(` ${link}\n`);
    // Since Proxmox VE 8.2, the directory also contains ssh_known_hosts.
    const own = run('pve1', 'ls -1 /etc/pve/nodes/pve1 | grep -v ssh_known_hosts')
      .text.trim()
      .replaceAll('\n', ',');
    expect(lines).toContain(`nodes/pve1/{${own}}`);
  });

  it('replication.cfg', () => {
    expect(replicated().run('pve1', 'cat /etc/pve/replication.cfg').text).toBe(REPLICATION);
  });
});

describe('files below /etc/pve', () => {
  it('are edited on one node and read on the others', () => {
    const { run } = referenceCluster({ nodes: 2 });
    run('pve1', "sed -i 's/de/en-us/' /etc/pve/datacenter.cfg").text;
    const line = 'migration: secure,network=10.1.2.0/24\n';
    expect(run('pve1', `echo '${line.trim()}' | tee -a /etc/pve/datacenter.cfg`).text).toBe(line);
    expect(run('pve2', 'cat /etc/pve/datacenter.cfg').text).toBe(`keyboard: en-us\n${line}`);
  });

  it('are read by the tools after a manual edit', () => {
    const { run } = referenceCluster({ nodes: 2 });
    run('pve1', 'qm create 100 --name web1 --memory 2048').text;
    run('pve1', "sed -i 's/^memory: .*/memory: 4096/' /etc/pve/qemu-server/100.conf").text;
    expect(run('pve1', 'qm config 100').text).toContain('memory: 4096\n');
    run('pve1', "printf '\\ndir: more\\n\\tpath /srv\\n\\tcontent iso\\n' >> /etc/pve/storage.cfg").text;
    expect(run('pve2', 'pvesm status').text).toMatch(/^more +dir +active /m);
    run(
      'pve1',
      'cd /etc/pve; cp corosync.conf corosync.conf.new; sed -i s/version:.2/version:\\ 3/ corosync.conf.new',
    ).text;
    run('pve1', 'mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf').text;
    expect(run('pve2', 'pvecm status').text).toContain('Config Version:   3\n');
  });

  it('are read-only until quorum is restored', () => {
    const { run, fault, advance } = referenceCluster({ nodes: 2 });
    run('pve2', 'qm create 101 --name far');
    fault({ kind: 'power-off', host: 'pve2' });
    advance(30_000);
    expect(run('pve1', 'cat /etc/pve/datacenter.cfg').text).toBe('keyboard: de\n');
    expect(run('pve1', 'echo x | tee /etc/pve/datacenter.cfg').text).toBe(
      'tee: /etc/pve/datacenter.cfg: Permission denied\nx\n',
    );
    expect(run('pve1', "sed -i 's/de/en-us/' /etc/pve/datacenter.cfg").text).toMatch(
      /^sed: .*: Permission denied\n$/,
    );
    const take = 'mv /etc/pve/nodes/pve2/qemu-server/101.conf /etc/pve/qemu-server/';
    expect(run('pve1', take).text).toMatch(/^mv: .*: Permission denied\n$/);
    run('pve1', 'pvecm expected 1').text;
    expect(run('pve1', `${take}; qm list`).text).toContain('101 far ');
  });

  it('cannot be written if pmxcfs generates them', () => {
    const { run } = referenceCluster({ nodes: 2 });
    expect(run('pve1', 'cat /etc/pve/.members').text).toContain(
      '"pve2": { "id": 2, "online": 1, "ip": "192.168.1.12"}',
    );
    expect(run('pve1', 'echo x > /etc/pve/.members').text).toBe(
      '-bash: /etc/pve/.members: Permission denied\n',
    );
    expect(run('pve1', 'ln -s a /etc/pve/b').text).toMatch(/Function not implemented\n$/);
  });
});
