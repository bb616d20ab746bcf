import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('pvenode cert info', () => {
  const { run } = openShell('pair');
  const jsonOf = (line: string, host = 'PMX1') =>
    JSON.parse(run(host, `${line} --output-format json`).stdout);

  it("shows the cluster's CA and the node's certificate, consistent with the API", () => {
    const [authority, own] = jsonOf('pvenode cert info');
    expect(own).toMatchObject({
      filename: 'pve-ssl.pem',
      issuer: authority.subject,
      san: expect.arrayContaining(['localhost', 'PMX1']),
    });
    expect(own.fingerprint).toBe(jsonOf('pvesh get /nodes')[0].ssl_fingerprint);
    expect(jsonOf('pvesh get /nodes/PMX1/certificates/info')).toEqual([authority, own]);
    expect(jsonOf('pvenode cert info', 'PMX2')[0]).toEqual(authority);
  });

  it('prints one table per certificate, with the fields in a fixed order', () => {
    const { stdout } = run('PMX1', 'pvenode cert info | cat');
    const keys = [...stdout.matchAll(/^│ (\S+)/gm)].map(([, key]) => key);
    const names =
      'filename fingerprint subject issuer notbefore notafter public-key-type public-key-bits san';
    expect(keys).toEqual([...names.split(' '), ...names.split(' ')]);
  });
});

describe('pvenode acme account list', () => {
  it('prints nothing when no account is registered', () => {
    expect(openShell('pair').run('PMX1', 'pvenode acme account list')).toMatchObject({
      exitCode: 0,
      stdout: '',
    });
  });
});
