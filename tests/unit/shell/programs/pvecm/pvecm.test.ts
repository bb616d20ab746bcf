import { describe, expect, it } from 'vitest';
import { quorumView } from '#simulator/quorum/views.ts';
import { openShell } from '../../../support/shell.ts';

const CREATE = 'pvecm create pve-cluster --link0 10.10.10.11 --link1 10.10.20.11';
const ADD = 'pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12';

function pairMadeByHand() {
  const terminal = openShell('empty-pair');
  terminal.run('PMX1', CREATE);
  terminal.run('PMX2', [ADD, 'proxmox', 'yes']);
  return terminal;
}

describe('pvecm without a cluster', () => {
  it('reports the missing Corosync config', () => {
    const { run } = openShell('empty-pair');
    const message =
      "Error: Corosync config '/etc/pve/corosync.conf' does not exist - is this node part of a cluster?\n";
    for (const command of ['status', 'nodes', 'expected 1', 'qdevice setup 192.0.2.20']) {
      expect(run('PMX1', `pvecm ${command}`)).toMatchObject({ stderr: message, exitCode: 255 });
    }
  });
});

describe('pvecm create', () => {
  it('makes a cluster of one node that is quorate', () => {
    const { run, world } = openShell('empty-pair');
    const { exitCode, tookMs } = run('PMX1', CREATE);
    expect(exitCode).toBe(0);
    expect(tookMs).toBeGreaterThan(1000);
    expect(quorumView(world, 'PMX1')).toMatchObject({ isQuorate: true, expectedVotes: 1 });
    expect(run('PMX1', 'pvecm create other')).toMatchObject({
      stderr: "cluster config '/etc/pve/corosync.conf' already exists\n",
      exitCode: 255,
    });
  });

  it('verifies its parameters', () => {
    const { run } = openShell('empty-pair');
    expect(run('PMX1', 'pvecm create').stderr).toBe(
      '400 not enough arguments\npvecm create <clustername> [OPTIONS]\n',
    );
    expect(run('PMX1', 'pvecm create a-name-that-is-too-long').stderr).toBe(
      '400 Parameter verification failed.\nclustername: value may only be 15 characters long\n' +
        'pvecm create <clustername> [OPTIONS]\n',
    );
    expect(run('PMX1', 'pvecm create a b').stderr).toContain('400 too many arguments\n');
    expect(run('PMX1', 'pvecm create a --nodeid 0').stderr).toContain(
      'nodeid: value must have a minimum value of 1\n',
    );
    expect(run('PMX1', 'pvecm create a --nonsense 1').stderr).toBe(
      'Unknown option: nonsense\n400 unable to parse option\npvecm create <clustername> [OPTIONS]\n',
    );
  });
});

describe('pvecm add', () => {
  it('joins over the given links', () => {
    const { run, world } = openShell('empty-pair');
    run('PMX1', CREATE);
    const { text, exitCode } = run('PMX2', [ADD, 'proxmox', 'yes']);
    expect(text).toContain('check cluster join API version\nRequest addition of this node\n');
    expect(exitCode).toBe(0);
    for (const host of ['PMX1', 'PMX2']) {
      expect(quorumView(world, host)).toMatchObject({ isQuorate: true, expectedVotes: 2, quorum: 2 });
    }
    expect(run('PMX2', 'cat /etc/pve/corosync.conf').stdout).toBe(
      run('PMX1', 'cat /etc/corosync/corosync.conf').stdout,
    );
  });

  it('fails on a wrong password, an unverified fingerprint or an unreachable host', () => {
    const { run } = openShell('empty-pair');
    run('PMX1', CREATE);
    expect(run('PMX2', [ADD, 'wrong', 'yes'])).toMatchObject({
      stderr: '401 authentication failure\n',
      exitCode: 255,
    });
    expect(run('PMX2', [ADD, 'proxmox', 'y'])).toMatchObject({
      stderr: 'Fingerprint not verified, abort!\n',
      exitCode: 255,
    });
    expect(run('PMX2', ['pvecm add 192.0.2.99', 'proxmox']).stderr).toBe(
      "500 Can't connect to 192.0.2.99:8006 (No route to host)\n",
    );
    expect(run('PMX2', ['pvecm add 192.0.2.20', 'proxmox']).stderr).toBe(
      "500 Can't connect to 192.0.2.20:8006 (Connection refused)\n",
    );
  });

  it('prints the error with which the cluster rejects the join', () => {
    const { run } = openShell('empty-pair');
    run('PMX1', CREATE);
    expect(run('PMX2', ['pvecm add 192.0.2.11 --link0 10.10.10.12', 'proxmox', 'yes']).stderr).toBe(
      "An error occurred on the cluster node: corosync: link 1 exists in cluster config but wasn't specified " +
        'for new node\nCluster join aborted!\n',
    );
    expect(run('PMX2', ['pvecm add 192.0.2.11', 'proxmox', 'yes']).stderr).toContain(
      'no links given but multiple links found on other nodes, fallback only supported on single-link clusters',
    );
  });

  it('reports --use_ssh as not simulated', () => {
    const { run } = openShell('empty-pair');
    expect(run('PMX2', `${ADD} --use_ssh`).stderr).toContain('use_ssh: not simulated yet\n');
  });

  it('refuses to run from inside /etc/pve', () => {
    const { run } = openShell('empty-pair');
    expect(run('PMX2', 'cd /etc/pve/nodes; pvecm add 192.0.2.11').stderr).toBe(
      "Navigate out of /etc/pve before running 'pvecm add', for example by running 'cd'.\n",
    );
  });
});

describe('pvecm status', () => {
  it('exits with 2 without quorum and 1 without corosync, printing the header in both cases', () => {
    const { run, fault, advance } = openShell('pair');
    expect(run('PMX1', 'pvecm status').exitCode).toBe(0);
    fault({ kind: 'power-off', host: 'PMX2' });
    advance(15_000);
    const blocked = run('PMX1', 'pvecm status');
    expect(blocked.exitCode).toBe(2);
    expect(blocked.stdout).toContain('Quorum:           2 Activity blocked\nFlags:            \n');
    const stopped = run('PMX1', 'systemctl stop corosync; pvecm status');
    expect(stopped).toMatchObject({ stderr: 'Cannot initialize CMAP service\n', exitCode: 1 });
    expect(stopped.stdout).toContain('Name:             pve-cluster\nConfig Version:   2\n');
  });

  it('can be abbreviated as long as it is unambiguous', () => {
    const { run } = openShell('pair');
    expect(run('PMX1', 'pvecm stat').stdout).toBe(run('PMX1', 'pvecm status').stdout);
    expect(run('PMX1', 'pvecm a')).toMatchObject({ exitCode: 255 });
    expect(run('PMX1', 'pvecm a').stderr).toMatch(/^ERROR: incomplete command 'pvecm a'\n/);
  });
});

describe('pvecm expected', () => {
  it('accepts 1 only once the node is alone, and makes /etc/pve writable', () => {
    const { run, fault, advance } = openShell('pair');
    expect(run('PMX1', 'pvecm expected 1')).toMatchObject({
      stderr: 'Unable to set expected votes: CS_ERR_INVALID_PARAM\n',
      exitCode: 1,
    });
    fault({ kind: 'power-off', host: 'PMX2' });
    advance(15_000);
    expect(run('PMX1', 'pvecm expected 1')).toMatchObject({
      text: expect.not.stringContaining('Unable'),
      exitCode: 0,
    });
    expect(run('PMX1', 'echo x > /etc/pve/x; cat /etc/pve/x').stdout).toBe('x\n');
  });

  it('requires an integer of at least 1', () => {
    const { run } = openShell('pair');
    expect(run('PMX1', 'pvecm expected 0').stderr).toBe(
      '400 Parameter verification failed.\nexpected: value must have a minimum value of 1\npvecm expected <expected>\n',
    );
    expect(run('PMX1', 'pvecm expected many').stderr).toContain(
      "expected: type check ('integer') failed - got 'many'\n",
    );
  });
});

describe('pvecm delnode', () => {
  it('removes a powered-off node from the configuration', () => {
    const { run, fault, advance, world } = openShell('trio');
    fault({ kind: 'power-off', host: 'PMX3' });
    advance(15_000);
    expect(run('PMX1', 'pvecm delnode PMX3')).toMatchObject({
      stdout: 'Killing node 3\n',
      stderr: 'Could not kill node (error = CS_ERR_NOT_EXIST)\n',
      exitCode: 0,
    });
    advance(3000);
    expect(quorumView(world, 'PMX1')).toMatchObject({ expectedVotes: 2, quorum: 2, isQuorate: true });
    expect(run('PMX2', 'cat /etc/pve/corosync.conf').stdout).not.toContain('PMX3');
  });

  it('removes a running node, waiting out the token loss caused by killing it', () => {
    const { run, advance, world } = openShell('trio');
    const { stdout, stderr, exitCode, tookMs } = run('PMX1', 'pvecm delnode PMX3');
    expect({ stdout, stderr, exitCode }).toEqual({ stdout: 'Killing node 3\n', stderr: '', exitCode: 0 });
    expect(tookMs).toBeGreaterThan(3000);
    advance(3000);
    expect(quorumView(world, 'PMX2')).toMatchObject({ expectedVotes: 2, totalVotes: 2, isQuorate: true });
  });

  it('cannot write the configuration if killing the node loses quorum', () => {
    const { run } = openShell('pair');
    expect(run('PMX1', 'pvecm delnode PMX2')).toMatchObject({
      stderr: expect.stringMatching(/^unable to open file '.*conf\.new\.tmp\.\d+' - Permission denied\n$/),
      exitCode: 255,
    });
  });

  it('refuses to delete the local node or an unknown node, or to run without quorum', () => {
    const { run, fault, advance } = openShell('pair');
    expect(run('PMX1', 'pvecm delnode PMX1').stderr).toBe('Cannot delete myself from cluster!\n');
    expect(run('PMX1', 'pvecm delnode PMX9').stderr).toBe(
      'Node/IP: PMX9 is not a known host of the cluster.\n',
    );
    fault({ kind: 'power-off', host: 'PMX2' });
    advance(15_000);
    expect(run('PMX1', 'pvecm delnode PMX2')).toMatchObject({
      stderr: 'cluster not ready - no quorum?\n',
      exitCode: 255,
    });
  });
});

describe('pvecm qdevice', () => {
  function withPackages() {
    const terminal = pairMadeByHand();
    terminal.run('zeuge', 'apt install -y corosync-qnetd');
    for (const host of ['PMX1', 'PMX2']) terminal.run(host, 'apt install -y corosync-qdevice');
    return terminal;
  }

  it('adds a third vote and removes it again', () => {
    const { run, advance, world } = withPackages();
    const setup = run('PMX1', ['pvecm qdevice setup 192.0.2.20', 'yes', 'proxmox']);
    expect(setup.exitCode).toBe(0);
    expect(setup.stdout).toMatch(/\n\nINFO: initializing qnetd server\n/);
    expect(setup.stdout).toContain("\n\nINFO: start and enable corosync qdevice daemon on node 'PMX2'...\n");
    expect(setup.stdout).toMatch(/Reloading corosync\.conf\.\.\.\nDone\n$/);
    advance(5000);
    expect(run('PMX2', 'pvecm status').stdout).toContain('Flags:            Quorate Qdevice \n');
    expect(quorumView(world, 'PMX1')).toMatchObject({ expectedVotes: 3, totalVotes: 3, quorum: 2 });
    expect(run('PMX1', 'pvecm qdevice setup 192.0.2.20').stderr).toBe('QDevice already configured!\n');
    expect(run('PMX1', 'pvecm qdevice remove').stdout).toBe(
      'Reloading corosync.conf...\nDone\n\nRemoved Qdevice.\n',
    );
    expect(quorumView(world, 'PMX2')).toMatchObject({ expectedVotes: 2, device: { configuredVotes: 0 } });
    expect(run('PMX1', 'pvecm qdevice remove').stderr).toBe('No QDevice configured!\n');
  });

  it('requires an even number of nodes, all online', () => {
    const { run, fault, advance } = openShell('trio');
    expect(run('PMX1', 'pvecm qdevice setup 192.0.2.20')).toMatchObject({
      text: expect.stringContaining('Clusters with an odd node count are not officially supported!\n'),
      exitCode: 255,
    });
    fault({ kind: 'power-off', host: 'PMX3' });
    advance(15_000);
    expect(run('PMX1', 'pvecm qdevice setup 192.0.2.20').stderr).toBe(
      'All nodes must be online! Node PMX3 is offline, aborting.\n',
    );
  });

  it('fails where a package is missing', () => {
    const { run } = pairMadeByHand();
    expect(run('PMX1', ['pvecm qdevice setup 192.0.2.20', 'yes', 'proxmox'])).toMatchObject({
      stderr: expect.stringContaining('corosync-qnetd-certutil: command not found\n'),
      exitCode: 255,
    });
  });

  it('asks for the password of the witness three times, then gives up', () => {
    const { run } = withPackages();
    const { stderr, exitCode } = run('PMX1', ['pvecm qdevice setup 192.0.2.20', 'yes', 'a', 'b', 'c']);
    expect(stderr.match(/Permission denied, please try again\./g)).toHaveLength(2);
    expect(stderr).toContain('root@192.0.2.20: Permission denied (publickey,password).\n');
    expect(exitCode).toBe(255);
  });
});

describe('pvecm updatecerts', () => {
  it('gives up after 80 seconds without quorum', () => {
    const { run, fault, advance } = openShell('pair');
    fault({ kind: 'power-off', host: 'PMX2' });
    advance(15_000);
    const { text, exitCode, tookMs } = run('PMX1', 'pvecm updatecerts');
    expect(text).toMatch(/^waiting for pmxcfs mount to appear and get quorate\.\.\.\n/);
    expect(text).toContain(
      'got timeout when trying to ensure cluster certificates and base file hierarchy is set up',
    );
    expect(exitCode).toBe(255);
    expect(tookMs).toBe(80_000);
  });
});

it("the witness's certificate database comes with its package, and every node imports the cluster's key", () => {
  const { run } = openShell('pair');
  expect(run('zeuge', 'apt install -y corosync-qnetd').stdout).toContain('Creating new CA');
  for (const host of ['PMX1', 'PMX2']) run(host, 'apt install -y corosync-qdevice');
  const { stdout, stderr } = run('PMX1', ['pvecm qdevice setup 192.0.2.20', 'yes', 'proxmox']);
  expect(stderr).toContain('Certificate database (/etc/corosync/qnetd/nssdb) already exists.');
  expect(stdout.match(/PMX\d(?=': Importing cluster certificate and key)/g)).toEqual(['PMX1', 'PMX2']);
  expect(run('zeuge', 'apt remove -y corosync-qnetd; apt install -y corosync-qnetd').stdout).not.toContain(
    'new CA',
  );
  expect(run('zeuge', 'apt purge -y corosync-qnetd; apt install -y corosync-qnetd').stdout).toContain(
    'new CA',
  );
});
