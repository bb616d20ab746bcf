/** Tests out-of-band access to a VM: serial port, QEMU monitor, guest agent and keyboard. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

function running(options = ''): Shell {
  const lab = openShell('pair');
  lab.run('PMX1', `qm create 100 --name web1 --scsi0 local:8 ${options} --start`);
  lab.advance(60_000);
  return lab;
}

describe('qm terminal', () => {
  it('needs a serial port, which is added to a running VM only at its next start', () => {
    const lab = running();
    const outputOf = (line: string, ms?: number) => lab.run('PMX1', line, ms).text;
    expect(outputOf('qm terminal 100')).toBe('unable to find a serial interface\n');
    expect(outputOf('qm set 100 --serial0 socket; qm terminal 100 --iface serial0')).toMatch(
      /serial interface 'serial0' is not configured\n$/,
    );
    expect(outputOf('qm stop 100; qm start 100; qm stop 100; qm terminal 100')).toBe('VM 100 not running\n');
    outputOf('qm start 100');
    expect(outputOf('qm terminal 100', 1000)).toBe(
      'starting serial terminal on interface serial0 (press Ctrl+O to exit)\n',
    );
    lab.simulation.apply({ kind: 'shell.type', session: 'PMX1', data: 'nobody\r\u000f' });
    expect(outputOf('hostname')).toBe('PMX1\n');
    expect(outputOf('qm terminal 100 --escape ^')).toBe('invalid escape character definition: ^\n');
    outputOf('qm terminal 100', 1000);
    lab.run('PMX2', 'ssh PMX1 qm stop 100');
    lab.simulation.apply({ kind: 'shell.type', session: 'PMX1', data: ' ' });
    expect(outputOf('hostname')).toBe('PMX1\n');
  });
});

describe('qm monitor', () => {
  it('executes monitor commands until quit', () => {
    const lab = running();
    const { text, prompt } = lab.run('PMX1', [
      'qm monitor 100',
      'info status',
      'stop',
      'info status',
      'cont',
      'info name',
      'info version',
      'wrong',
      'info block',
    ]);
    expect(prompt).toBe('qm> ');
    expect(text).toBe(`Entering QEMU Monitor for VM 100 - type 'help' for help
VM status: running
VM status: paused
web1
11.0.3pve-qemu-kvm_11.0.3-2
unknown command: 'wrong'
ERROR: info block: not simulated yet
`);
    expect(lab.run('PMX1', ['help info', 'q']).text).toContain('info status  -- show the current VM status');
    lab.run('PMX1', 'qm stop 100');
    expect(lab.run('PMX1', ['qm monitor 100', 'info status']).text).toContain('ERROR: VM 100 not running\n');
  });
});

describe('qm guest exec', () => {
  it('runs a command through the agent, with the same errors as qm guest cmd', () => {
    const lab = running();
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('qm guest exec 100 -- hostname')).toBe('No QEMU guest agent configured\n');
    outputOf('qm set 100 --agent 1; qm stop 100; qm start 100; qm stop 100');
    expect(outputOf('qm guest exec 100 -- hostname')).toBe('VM 100 is not running\n');
    outputOf('qm start 100');
    expect(outputOf('qm guest exec 100 -- hostname')).toBe('QEMU guest agent is not running\n');
    lab.advance(60_000);
    expect(outputOf('qm guest exec 100 -- /bin/hostname')).toBe(`{
   "exitcode" : 0,
   "exited" : 1,
   "out-data" : "web1\\n"
}
`);
    expect(outputOf('qm guest exec 100 -- apt update')).toBe(
      'qm guest exec 100 -- apt update: not simulated yet\n',
    );
  });
});

describe('qm sendkey and wait', () => {
  it('reboot a VM with Ctrl-Alt-Delete, and wait for it to stop', () => {
    const lab = running();
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('qm sendkey 100 ctrl-alt-foo')).toBe('invalid parameter: foo\n');
    const starts = () => lab.world.guests.answering['100']?.length;
    expect(starts()).toBe(1);
    outputOf('qm sendkey 100 ctrl-alt-delete');
    lab.advance(60_000);
    expect(starts()).toBe(2);
    expect(outputOf('qm wait 100 --timeout 3')).toMatch(
      /^waiting until VM 100 stops \(PID \d+\)\nwait failed - got timeout\n$/,
    );
    expect(outputOf('qm shutdown 100 & qm wait 100; qm status 100')).toContain('status: stopped\n');
    expect(outputOf('qm wait 100; qm sendkey 100 ret')).toMatch(/^VM 100 not running$/m);
  });
});

describe('qm cloudinit', () => {
  it('dumps the configuration generated from the settings of the VM and its host', () => {
    const lab = running('--net0 virtio=BC:24:11:00:00:01,bridge=vmbr0');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    outputOf(
      "printf 'ciuser: eva\\nipconfig0: ip=192.0.2.50/24,gw=192.0.2.1\\n' >> /etc/pve/qemu-server/100.conf",
    );
    expect(outputOf('qm cloudinit dump 100 user')).toBe(`#cloud-config
hostname: web1
manage_etc_hosts: true
fqdn: web1
user: eva
chpasswd:
  expire: False
users:
  - default
package_upgrade: true

`);
    expect(outputOf('qm cloudinit dump 100 network')).toContain(`version: 1
config:
    - type: physical
      name: eth0
      mac_address: 'bc:24:11:00:00:01'
      subnets:
      - type: static
        address: '192.0.2.50'
        netmask: '255.255.255.0'
        gateway: '192.0.2.1'
    - type: nameserver
      address:
`);
    const id = outputOf('qm cloudinit dump 100 meta');
    expect(id).toMatch(/^instance-id: [0-9a-f]{40}\n\n$/);
    expect(outputOf('qm cloudinit pending 100; qm cloudinit update 100')).toBe(
      'cur ciuser: eva\ncur ipconfig0: ip=192.0.2.50/24,gw=192.0.2.1\n',
    );
    outputOf('qm set 100 --name web2');
    expect(outputOf('qm cloudinit dump 100 meta')).not.toBe(id);
  });
});
