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
      cluster.shown('truncate -s 1G /root/disk; zpool create tank /root/disk', host);
    }
    cluster.shown('pvesm add zfspool tank --pool tank --sparse 1; qm create 100 --scsi0 tank:1');
    cluster.shown("pvesr create-local-job 100-0 pve2 --schedule '*/1'");
    return cluster;
  }

  it('the contents of /etc/pve', () => {
    const { shown } = replicated();
    const [, ...lines] = TREE.split('\n').map((line) => line.trim());
    const there = shown('ls -1AF /etc/pve').split('\n');
    for (const name of lines.filter((line) => !/[>{]/.test(line)).flatMap((line) => line.split(/ +/)))
      expect(there).toContain(name);
    const links = lines.find((line) => line.includes('->')) ?? '';
    for (const link of links.split(/ {2,}/)) expect(shown('ls -l /etc/pve')).toContain(` ${link}\n`);
    // Since Proxmox VE 8.2, the directory also contains ssh_known_hosts.
    const own = shown('ls -1 /etc/pve/nodes/pve1 | grep -v ssh_known_hosts').trim().replaceAll('\n', ',');
    expect(lines).toContain(`nodes/pve1/{${own}}`);
  });

  it('replication.cfg', () => {
    expect(replicated().shown('cat /etc/pve/replication.cfg')).toBe(REPLICATION);
  });
});

describe('files below /etc/pve', () => {
  it('are edited on one node and read on the others', () => {
    const { shown } = referenceCluster({ nodes: 2 });
    shown("sed -i 's/de/en-us/' /etc/pve/datacenter.cfg");
    const line = 'migration: secure,network=10.1.2.0/24\n';
    expect(shown(`echo '${line.trim()}' | tee -a /etc/pve/datacenter.cfg`)).toBe(line);
    expect(shown('cat /etc/pve/datacenter.cfg', 'pve2')).toBe(`keyboard: en-us\n${line}`);
  });

  it('are read by the tools after a manual edit', () => {
    const { shown } = referenceCluster({ nodes: 2 });
    shown('qm create 100 --name web1 --memory 2048');
    shown("sed -i 's/^memory: .*/memory: 4096/' /etc/pve/qemu-server/100.conf");
    expect(shown('qm config 100')).toContain('memory: 4096\n');
    shown("printf '\\ndir: more\\n\\tpath /srv\\n\\tcontent iso\\n' >> /etc/pve/storage.cfg");
    expect(shown('pvesm status', 'pve2')).toMatch(/^more +dir +active /m);
    shown(
      'cd /etc/pve; cp corosync.conf corosync.conf.new; sed -i s/version:.2/version:\\ 3/ corosync.conf.new',
    );
    shown('mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf');
    expect(shown('pvecm status', 'pve2')).toContain('Config Version:   3\n');
  });

  it('are read-only until quorum is restored', () => {
    const { shown, type, fault, wait } = referenceCluster({ nodes: 2 });
    type('pve2', 'qm create 101 --name far');
    fault({ kind: 'power-off', host: 'pve2' });
    wait(30_000);
    expect(shown('cat /etc/pve/datacenter.cfg')).toBe('keyboard: de\n');
    expect(shown('echo x | tee /etc/pve/datacenter.cfg')).toBe(
      'tee: /etc/pve/datacenter.cfg: Permission denied\nx\n',
    );
    expect(shown("sed -i 's/de/en-us/' /etc/pve/datacenter.cfg")).toMatch(/^sed: .*: Permission denied\n$/);
    const take = 'mv /etc/pve/nodes/pve2/qemu-server/101.conf /etc/pve/qemu-server/';
    expect(shown(take)).toMatch(/^mv: .*: Permission denied\n$/);
    shown('pvecm expected 1');
    expect(shown(`${take}; qm list`)).toContain('101 far ');
  });

  it('cannot be written if pmxcfs generates them', () => {
    const { shown } = referenceCluster({ nodes: 2 });
    expect(shown('cat /etc/pve/.members')).toContain('"pve2": { "id": 2, "online": 1, "ip": "192.168.1.12"}');
    expect(shown('echo x > /etc/pve/.members')).toBe('-bash: /etc/pve/.members: Permission denied\n');
    expect(shown('ln -s a /etc/pve/b')).toMatch(/Function not implemented\n$/);
  });
});
