/** Tests the control commands of the Proxmox VE daemons, such as `pvestatd stop`. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';

describe('daemons of Proxmox VE', () => {
  it('are stopped and started by their own commands as by systemd', () => {
    const lab = openShell('pair');
    expect(lab.run('PMX1', 'pvestatd stop; pvestatd status; systemctl is-active pvestatd').text).toBe(
      'stopped\ninactive\n',
    );
    expect(lab.run('PMX1', 'pvestatd restart; pvestatd status').text).toBe('running\n');
    expect(lab.run('PMX1', 'pvestatd start')).toMatchObject({
      text: "ERROR: can't aquire lock '/var/run/pvestatd.pid.lock' - Resource temporarily unavailable\n",
      exitCode: 255,
    });
  });

  it('the firewall is enabled as soon as cluster.fw enables it', () => {
    const lab = openShell('pair');
    expect(lab.run('PMX2', 'pve-firewall status').text).toBe('Status: disabled/running\n');
    lab.run(
      'PMX1',
      'mkdir -p /etc/pve/firewall; printf "[OPTIONS]\\nenable: 1\\n" > /etc/pve/firewall/cluster.fw',
    );
    expect(lab.run('PMX2', 'pve-firewall status').text).toBe('Status: enabled/running\n');
    expect(lab.run('PMX1', 'pve-firewall localnet').text).toContain(
      'using detected local_network: 192.0.2.0/24\n',
    );
  });
});
