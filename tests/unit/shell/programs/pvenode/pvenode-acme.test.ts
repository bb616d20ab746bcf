/**
 * Tests ACME accounts, plugins and certificate orders on a node that is unreachable from the internet, and
 * authentication realms.
 */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('pvenode acme', () => {
  it('registers an account, shows it on all nodes, and deactivates it', () => {
    const lab = openShell('pair');
    const { text } = lab.run('PMX1', ['pvenode acme account register default me@example.org', '0', 'y']);
    expect(text).toContain("1) Let's Encrypt V2 Staging (https://acme-staging-v02.");
    expect(text).toMatch(/Registration successful, account URL: 'https:\/\/\S+\/acct\/\d+'\nTask OK\n$/);
    const info = lab.run('PMX2', 'pvenode acme account list; pvenode acme account info').text;
    expect(info).toMatch(/^default\nDirectory URL: .*\n[\s\S]*\t- mailto:me@example\.org\n/);
    lab.run('PMX2', 'pvenode acme account deactivate');
    expect(lab.run('PMX1', 'ls /etc/pve/priv/acme').text).toBe('_deactivated_default_0\n');
    expect(lab.run('PMX1', 'pvenode acme account info').text).toContain(
      "name: ACME account config file 'default' does not exist.\n",
    );
  });

  it('requires a domain, an account, accepted terms and internet access', () => {
    const lab = openShell('pair');
    expect(lab.run('PMX1', 'pvenode acme cert order').text).toBe(
      '400 ACME domain list in node configuration is missing!\n',
    );
    lab.run('PMX1', 'pvenode config set --acmedomain0 pmx1.example.net,plugin=standalone');
    expect(lab.run('PMX1', 'pvenode acme cert order').text).toContain(
      "ACME account config file 'default' does not exist.\n",
    );
    const register = 'pvenode acme account register default me@example.org';
    expect(lab.run('PMX1', [register, '0', 'n']).text).toContain('Cannot continue without agreeing to ToS');
    lab.run('PMX1', [register, '0', 'y']);
    const { text, exitCode } = lab.run('PMX1', 'pvenode acme cert order');
    expect(text).toMatch(
      /The validation for pmx1\.example\.net is pending!\n[\s\S]* failed - status: invalid\n$/,
    );
    expect(exitCode).toBe(255);
    lab.fault({ kind: 'unplug', host: 'PMX2', nic: 'eno1' });
    expect(lab.run('PMX2', [register.replace('default', 'two'), '0']).text).toContain("500 Can't connect to");
  });

  it('stores plugins with their settings', () => {
    const lab = openShell('pair');
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    outputOf('echo CF_Token=x > /root/cf; pvenode acme plugin add dns cf --api cf --data /root/cf');
    expect(outputOf('cat /etc/pve/priv/acme/plugins.cfg')).toContain(
      'dns: cf\n\tapi cf\n\tdata Q0ZfVG9rZW49eAo=\n',
    );
    expect(outputOf('pvenode acme plugin add dns cf --api cf')).toBe("ACME plugin ID 'cf' already exists\n");
    outputOf('pvenode acme plugin remove cf');
    expect(outputOf('pvenode acme plugin list --output-format json')).toBe(
      '[{"plugin":"standalone","type":"standalone"}]\n',
    );
  });
});

describe('pveum realm', () => {
  it('stores realms cluster-wide, and needs a directory server to sync', () => {
    const lab = openShell('pair');
    const outputOf = (line: string, host = 'PMX1') => lab.run(host, `pveum ${line}`).text;
    expect(outputOf('realm add corp --type ldap --server1 PMX2')).toBe(
      "add auth server failed: missing value for required option 'base_dn'\n",
    );
    outputOf('realm add corp --type ldap --server1 PMX2 --base_dn dc=example --user_attr uid --default 1');
    outputOf('user add eva@corp');
    expect(outputOf('realm list --output-format json', 'PMX2')).toContain('{"realm":"corp","type":"ldap"}');
    expect(outputOf('user list --output-format json', 'PMX2')).toContain('"realm-type":"ldap"');
    expect(outputOf('realm sync corp --scope users')).toBe(
      'starting sync for realm corp\nIO::Socket::INET: connect: Connection refused\n',
    );
    expect(outputOf('realm delete corp; pveum realm delete corp')).toBe(
      "delete auth server failed: authentication domain 'corp' does not exist\n",
    );
  });

  it('authenticates users by password', () => {
    const lab = openShell('pair');
    lab.run('PMX1', 'pveum user add eva@pve');
    lab.run('PMX1', ['pveum passwd eva@pve', 'correct horse', 'correct horse']);
    expect(lab.run('PMX2', ['pveum ticket eva@pve', 'wrong']).text).toContain('authentication failure\n');
    expect(lab.run('PMX2', ['pveum ticket eva@pve', 'correct horse']).text).toMatch(
      /PVE:eva@pve:[0-9A-F]{8}::/,
    );
    const { text } = lab.run(
      'PMX1',
      'pveum user token add eva@pve own; pveum user token modify eva@pve own --comment x',
    );
    expect(text).toMatch(/│ comment │ x /);
  });
});
