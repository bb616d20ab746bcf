import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';

const PROBE =
  '/usr/bin/ssh -e none -o BatchMode=yes -o HostKeyAlias=PMX2 -o UserKnownHostsFile=/etc/pve/nodes/PMX2/ssh_known_hosts root@192.0.2.12 -- /bin/true';
const configure = (line: string) =>
  `PMX2# echo ${line} > /etc/ssh/sshd_config.d/a.conf; systemctl restart ssh`;
const UPDATE = 'PMX2# pvecm updatecerts';
const DENIED = 'root@192.0.2.12: Permission denied (';
const REFUSED = 'ssh: connect to host 192.0.2.12 port 22: Connection refused';

test.each([
  ['PMX2# systemctl stop ssh', REFUSED, 'PMX2# systemctl start ssh'],
  ['PMX1# echo > /etc/pve/priv/authorized_keys', DENIED, 'PMX1# pvecm updatecerts'],
  ['PMX1# rm /root/.ssh/id_rsa*', DENIED, 'PMX1# pvecm updatecerts'],
  ['PMX1# chmod 644 .ssh/id_rsa', DENIED, 'PMX1# chmod 600 .ssh/id_rsa'],
  ['PMX2# rm -r /root/.ssh', DENIED, UPDATE],
  ['PMX2# chmod 777 /root', DENIED, 'PMX2# chmod 700 /root'],
  ['PMX2# rm /etc/ssh/ssh_host_*; ssh-keygen -A', 'IDENTIFICATION HAS CHANGED', UPDATE],
  ['PMX2# echo > /etc/pve/local/ssh_known_hosts', 'Host key verification failed.', UPDATE],
  [
    'PMX2# rm /etc/pve/local/ssh_known_hosts',
    'Host key verification failed.',
    'PMX2# systemctl restart pveproxy',
  ],
  [configure('PermitRootLogin no'), DENIED, configure('PermitRootLogin prohibit-password')],
  [configure('PubkeyAuthentication no'), `${DENIED}password)`, configure('PasswordAuthentication no')],
  [configure('AllowUsers admin'), DENIED, configure('AllowUsers admin root@192.0.2.*')],
  [configure('AuthorizedKeysFile none'), DENIED, configure('')],
  [configure('Port 2222'), REFUSED, configure('Port 22')],
  [configure('ListenAddress 10.10.10.12'), REFUSED, configure('ListenAddress 192.0.2.12')],
  [configure('Prot 22'), REFUSED, configure('')],
])('%s stops ssh, the API proxy and migration alike', (damage, error, repair) => {
  openShell('pair').play(`
    ${damage}
    PMX1# ${PROBE}
    => ${error}
    PMX1# pvesh get /nodes/PMX2/version
    => ${error}
    PMX1# qm create 100; qm migrate 100 PMX2
    => ${error}
    => Can't connect to destination address using public key
    ${repair}
    PMX1# ${PROBE}; echo status=$?; qm migrate 100 PMX2
    => status=0
    => migration finished successfully`);
});

test('a node without pve-cluster has no authorized keys, but accepts the password', () => {
  openShell('pair').play(`
    PMX2# systemctl stop pve-cluster
    PMX1# scp /etc/hosts PMX2:
    => password:
    PMX1# proxmox
    => 100%`);
});

test('a changed host key is refused until the old one is removed', () => {
  openShell('pair').play(`
    zeuge# ssh-keygen -q -N '' -f .ssh/id_ed25519; ssh-copy-id PMX1
    zeuge# yes
    zeuge# proxmox
    PMX1# rm /etc/ssh/ssh_host_*; systemctl restart ssh; sshd -t
    => no hostkeys available
    PMX1# ssh-keygen -A; systemctl restart ssh
    zeuge# ssh PMX1 hostname
    => Offending ED25519 key in /root/.ssh/known_hosts:1
    zeuge# ssh-keygen -R pmx1; ssh PMX1 hostname
    zeuge# yes
    => PMX1`);
});

test('sshd_config takes effect on a reload, and says what is wrong or not simulated', () => {
  openShell('pair').play(`
    PMX2# echo Port 2222 >> /etc/ssh/sshd_config; ss -tln
    !> :2222
    PMX2# echo MaxAuthTries 1 >> /etc/ssh/sshd_config; systemctl reload ssh; ss -tln; sshd -T
    => /etc/ssh/sshd_config: MaxAuthTries: not simulated yet
    => 0.0.0.0:2222
    => port 2222
    PMX2# echo Prot 22 >> /etc/ssh/sshd_config; systemctl reload ssh; sshd -t
    => Job for ssh.service failed
    => line 16: Bad configuration option: Prot
    PMX1# ssh PMX2 -p 2222 -o LogLevel=ERROR hostname
    => ssh -o loglevel: not simulated yet
    => PMX2`);
});

test('removing the package ends the SSH server', () => {
  openShell('pair').play('PMX2# apt remove -y openssh-server', `PMX1# ${PROBE}`, `=> ${REFUSED}`);
});
