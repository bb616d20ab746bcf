/** The complete samples of the command reference for `pvecm` and `corosync-cfgtool`, each from a state that was reached by commands. */
import { describe, expect, it } from 'vitest';
import { maskVolatileValues, referenceCluster } from '../reference-cluster.ts';

const CREATE = `Corosync Cluster Engine Authentication key generator.
Gathering 2048 bits for key from /dev/urandom.
Writing corosync key to /etc/corosync/authkey.
Writing corosync config to /etc/pve/corosync.conf
Restart corosync and cluster filesystem
`;

/** The typed answers appear after the prompts. */
const ADD = `Please enter superuser (root) password for '192.168.1.11': ********
Establishing API connection with host '192.168.1.11'
The authenticity of host '192.168.1.11' can't be established.
X509 SHA256 key fingerprint is 5C:0D:…32 pairs…:9A.
Are you sure you want to continue connecting (yes/no)? yes
Login succeeded.
check cluster join API version
No cluster network links passed explicitly, fallback to local node IP '192.168.1.12'
Request addition of this node
Join request OK, finishing setup locally
stopping pve-cluster service
backup old database to '/var/lib/pve-cluster/backup/config-1669108210.sql.gz'
waiting for quorum...OK
(re)generate node files
generate new node certificate
merge authorized SSH keys
generated new node certificate, restart pveproxy and pvedaemon services
successfully added node 'pve2' to cluster.
`;

const JOIN_CHECKS = `detected the following error(s):
* authentication key '/etc/corosync/authkey' already exists
* cluster config '/etc/pve/corosync.conf' already exists
* this host already contains virtual guests
* corosync is already running, is this node already in a cluster?!
Check if node may join a cluster failed!
`;

const STATUS = `Cluster information
-------------------
Name:             demo
Config Version:   2
Transport:        knet
Secure auth:      on

Quorum information
------------------
Date:             Tue Nov 22 10:15:31 2022
Quorum provider:  corosync_votequorum
Nodes:            2
Node ID:          0x00000001
Ring ID:          1.9
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   2
Highest expected: 2
Total votes:      2
Quorum:           2  
Flags:            Quorate 

Membership information
----------------------
    Nodeid      Votes Name
0x00000001          1 192.168.1.11 (local)
0x00000002          1 192.168.1.12
`;

const STATUS_ALONE = `Cluster information
-------------------
Name:             demo
Config Version:   2
Transport:        knet
Secure auth:      on

Quorum information
------------------
Date:             Tue Nov 22 10:15:31 2022
Quorum provider:  corosync_votequorum
Nodes:            1
Node ID:          0x00000001
Ring ID:          1.d
Quorate:          No

Votequorum information
----------------------
Expected votes:   2
Highest expected: 2
Total votes:      1
Quorum:           2 Activity blocked
Flags:            

Membership information
----------------------
    Nodeid      Votes Name
0x00000001          1 192.168.1.11 (local)
`;

const STATUS_WITH_QDEVICE = `Cluster information
-------------------
Name:             demo
Config Version:   3
Transport:        knet
Secure auth:      on

Quorum information
------------------
Date:             Tue Nov 22 10:15:31 2022
Quorum provider:  corosync_votequorum
Nodes:            2
Node ID:          0x00000001
Ring ID:          1.9
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   3
Highest expected: 3
Total votes:      3
Quorum:           2  
Flags:            Quorate Qdevice 

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
0x00000001          1    A,V,NMW 192.168.1.11 (local)
0x00000002          1    A,V,NMW 192.168.1.12
0x00000000          1            Qdevice
`;

const NODES = `
Membership information
----------------------
    Nodeid      Votes Name
         1          1 pve1 (local)
         2          1 pve2
         3          1 pve3
`;

const CONFIG = `logging {
  debug: off
  to_syslog: yes
}

nodelist {
  node {
    name: pve1
    nodeid: 1
    quorum_votes: 1
    ring0_addr: 192.168.1.11
  }
  node {
    name: pve2
    nodeid: 2
    quorum_votes: 1
    ring0_addr: 192.168.1.12
  }
}

quorum {
  provider: corosync_votequorum
}

totem {
  cluster_name: demo
  config_version: 2
  interface {
    linknumber: 0
  }
  ip_version: ipv4-6
  link_mode: passive
  secauth: on
  version: 2
}

`;

const USAGE = `USAGE: pvecm <COMMAND> [ARGS] [OPTIONS]

       pvecm qdevice remove
       pvecm qdevice setup <address> [OPTIONS]

       pvecm addnode <node> [OPTIONS]
       pvecm apiver
       pvecm create <clustername> [OPTIONS]
       pvecm delnode <node>

       pvecm add <hostname> [OPTIONS]
       pvecm expected <expected>
       pvecm keygen <filename>
       pvecm mtunnel [<extra-args>] [OPTIONS]
       pvecm nodes
       pvecm status
       pvecm updatecerts [OPTIONS]

       pvecm help [<extra-args>] [OPTIONS]
`;

const QDEVICE_STEPS = [
  'initializing qnetd server',
  'copying CA cert and initializing on all nodes',
  'generating cert request',
  'copying exported cert request to qnetd server',
  'sign and export cluster cert',
  'copy exported CRT',
  'import certificate',
  'copy and import pk12 cert to all nodes',
  'add QDevice to cluster configuration',
  "start and enable corosync qdevice daemon on node 'pve1'...",
  "start and enable corosync qdevice daemon on node 'pve2'...",
];

const LINKS = `Local node ID 1, transport knet
LINK ID 0 udp
	addr	= 192.168.1.11
	status:
		nodeid:          1:	localhost
		nodeid:          2:	connected
`;

/** Removes the typed answers from a sample, because they are echo and not program output. */
function withoutAnswers(sample: string): string {
  return sample.replace(/(?<=': )\*+\n|(?<=\(yes\/no\)\? )yes\n/g, '');
}

describe('samples of pvecm', () => {
  it.each(['7.3', '9.2'] as const)('creates a cluster and adds a node on %s', (release) => {
    const { run } = referenceCluster({ nodes: 2, isApart: true, release });
    expect(run('pve1', 'pvecm create demo').text).toBe(CREATE);
    const { textWithPrompts: text } = run('pve2', ['pvecm add 192.168.1.11', 'proxmox', 'yes']);
    const merged = release === '7.3' ? 'SSH keys and known hosts' : 'SSH keys';
    const sample = withoutAnswers(ADD).replace('SSH keys', merged);
    expect(maskVolatileValues(text)).toBe(`${maskVolatileValues(sample)}root@pve2:~# `);
    if (release === '7.3') expect(run('pve1', 'cat /etc/pve/corosync.conf').text).toBe(CONFIG);
  });

  it('refuses a node that is not empty', () => {
    const { run } = referenceCluster({ nodes: 2, isApart: true });
    run('pve2', 'pvecm create other; qm create 100');
    expect(run('pve2', ['pvecm add 192.168.1.11', 'proxmox']).stderr).toBe(JOIN_CHECKS);
  });

  it('shows the status of two nodes, and of the one that is left', () => {
    const { run, fault, advance } = referenceCluster({ nodes: 2 });
    expect(run('pve1', 'pvecm status').text).toBe(STATUS);
    fault({ kind: 'power-off', host: 'pve2' });
    advance(60_000);
    expect(maskVolatileValues(run('pve1', 'pvecm status').text)).toBe(maskVolatileValues(STATUS_ALONE));
  });

  it('shows the status with a QDevice, after the steps that set it up', () => {
    const { run } = referenceCluster({ nodes: 2 });
    const { stdout } = run('pve1', ['pvecm qdevice setup 192.168.1.20', 'yes', 'proxmox']);
    const steps = [...stdout.matchAll(/^\nINFO: (.*)$/gm)].map(([, step]) => step);
    expect(steps).toEqual(QDEVICE_STEPS);
    expect(stdout).toMatch(/\nReloading corosync\.conf\.\.\.\nDone\n$/);
    expect(maskVolatileValues(run('pve1', 'pvecm status').text)).toBe(
      maskVolatileValues(STATUS_WITH_QDEVICE),
    );
    expect(run('pve1', 'pvecm qdevice remove').text).toMatch(/\nRemoved Qdevice\.\n$/);
  });

  it('shows the links of a node', () => {
    expect(referenceCluster({ nodes: 2 }).run('pve1', 'corosync-cfgtool -s').text).toBe(LINKS);
  });

  it('lists nodes and removes one', () => {
    const { run } = referenceCluster({ nodes: 3 });
    expect(run('pve1', 'pvecm nodes').text).toBe(NODES);
    expect(run('pve1', 'pvecm delnode pve3').text).toBe('Killing node 3\n');
  });

  it('lists its commands', () => {
    expect(referenceCluster({ nodes: 2 }).run('pve1', 'pvecm help').text.replace(/ +$/gm, '')).toBe(USAGE);
  });
});
