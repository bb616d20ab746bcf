/** Tests running programs in a VM through the QEMU guest agent. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

function running(): Shell {
  const lab = openShell('trio-ceph');
  lab.run('PMX1', 'qm stop 100; qm set 100 --agent 1 --net0 virtio,bridge=vmbr0; qm start 100');
  lab.advance(60_000);
  return lab;
}

/** Runs a command in VM 100 and returns the agent's parsed reply. */
function guestExec(lab: Shell, command: string, host = 'PMX1'): unknown {
  const reply: unknown = JSON.parse(lab.run(host, `qm guest exec 100 -- ${command}`).text);
  return reply;
}

describe('qm guest exec', () => {
  it("runs programs with the VM's own hostname, kernel, disk, processors and addresses", () => {
    const lab = running();
    expect(guestExec(lab, 'uname -nr')).toEqual({
      exitcode: 0,
      exited: 1,
      'out-data': expect.stringMatching(/^web1 \S+\+deb13-amd64\n$/),
    });
    expect(guestExec(lab, 'df -h /')).toMatchObject({
      'out-data': expect.stringMatching(/\/dev\/sda1 +32G /),
    });
    expect(guestExec(lab, "sh -c 'nproc; hostname -I'")).toMatchObject({ 'out-data': '2\n192.0.2.200 \n' });
    expect(guestExec(lab, 'ls /nothing')).toEqual({
      'err-data': "ls: cannot access '/nothing': No such file or directory\n",
      exitcode: 2,
      exited: 1,
    });
    expect(lab.run('PMX1', 'qm guest exec 100 -- nonsense').text).toBe(
      "Agent error: Guest agent command failed, error was 'Failed to execute child process “nonsense” (No such file or directory)'\n",
    );
  });

  it('stores files on the disk, so that they follow a rollback and a migration', () => {
    const lab = running();
    guestExec(lab, "sh -c 'echo one > /root/note'");
    lab.run('PMX1', 'qm snapshot 100 before');
    guestExec(lab, 'rm /root/note');
    lab.run('PMX1', 'qm stop 100; qm rollback 100 before; qm start 100');
    lab.advance(60_000);
    lab.run('PMX1', 'qm migrate 100 PMX2 --online');
    expect(guestExec(lab, 'cat /root/note', 'PMX2')).toMatchObject({ 'out-data': 'one\n' });
  });

  it('uses storage space for data written in the VM', () => {
    const lab = running();
    const objects = () => lab.run('PMX1', 'rbd du vm_nvme/vm-100-disk-0; ceph df').text;
    const before = objects();
    guestExec(lab, "sh -c 'head -c 400M /dev/urandom > /srv/big'");
    expect(objects()).not.toBe(before);
    expect(guestExec(lab, 'du -sm /srv')).toMatchObject({ 'out-data': expect.stringMatching(/^40[01]\t/) });
  });

  it('returns the PID with --synchronous 0, and the result once through exec-status', () => {
    const lab = running();
    const { text } = lab.run('PMX1', 'qm guest exec 100 --synchronous 0 -- sleep 5');
    const [, pid = ''] = /"pid" : (\d+)/.exec(text) ?? [];
    expect(lab.run('PMX1', `jobs; qm guest exec-status 100 ${pid}`).text).toBe('{\n   "exited" : 0\n}\n');
    lab.advance(6000);
    const status = `qm guest exec-status 100 ${pid}`;
    expect(lab.run('PMX1', status).text).toBe('{\n   "exitcode" : 0,\n   "exited" : 1\n}\n');
    expect(lab.run('PMX1', status)).toMatchObject({
      text: `Agent error: PID ${pid} does not exist\n`,
      exitCode: 255,
    });
    expect(lab.run('PMX1', 'qm guest exec 100 --timeout 2 -- sleep 5').text).toMatch(
      /^timeout reached, returning pid\n\{\n {3}"pid" : \d+\n\}\n$/,
    );
    expect(lab.run('PMX1', 'echo hello | qm guest exec 100 --pass-stdin 1 -- wc -c').text).toContain(
      '"6\\n"',
    );
  });
});

describe('qm guest passwd', () => {
  it('sets a password in the VM', () => {
    const lab = running();
    const before = guestExec(lab, 'head -n1 /etc/shadow');
    lab.run('PMX1', ['qm guest passwd 100 root', 'secret7', 'secret7']);
    expect(guestExec(lab, 'head -n1 /etc/shadow')).not.toEqual(before);
    expect(lab.run('PMX1', ['qm guest passwd 100 eva', 'secret7', 'secret7']).text).toContain(
      'Agent error: child process has failed to set user password\n',
    );
  });
});

describe('qm guest cmd', () => {
  it("reports information that matches the VM's configuration", () => {
    const lab = running();
    const guestCmd = (command: string) => lab.run('PMX1', `qm guest cmd 100 ${command}`).text;
    expect(guestCmd('get-osinfo')).toContain('"pretty-name" : "Debian GNU/Linux 13 (trixie)"');
    const [, mac = ''] = /virtio=(\S+?),/.exec(lab.run('PMX1', 'qm config 100').text) ?? [];
    expect(guestCmd('network-get-interfaces')).toContain(`"hardware-address" : "${mac.toLowerCase()}"`);
    expect(guestCmd('get-vcpus').match(/"online" : true/g)).toHaveLength(2);
    guestCmd('shutdown');
    lab.advance(30_000);
    expect(lab.run('PMX1', 'qm status 100').text).toBe('status: stopped\n');
  });
});
