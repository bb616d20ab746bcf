import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const QUESTION = 'Are you sure you want to continue connecting (yes/no/[fingerprint])? ';

describe('ssh', () => {
  it('asks about the key once, then for the password, and runs the command there', () => {
    const on = openShell('empty-pair');
    const first = on.run('PMX1', 'ssh 192.0.2.20 echo hello');
    expect(first.text).toMatch(
      /^The authenticity of host '192\.0\.2\.20 \(192\.0\.2\.20\)' can't be established\.\nED25519 key fingerprint is SHA256:[\w+/]{43}\.\nThis key is not known by any other names\.\n$/,
    );
    expect(first.prompt).toBe(QUESTION);
    expect(on.run('PMX1', 'perhaps').prompt).toBe("Please type 'yes', 'no' or the fingerprint: ");
    const known = on.run('PMX1', 'yes');
    expect(known.text).toBe(
      "Warning: Permanently added '192.0.2.20' (ED25519) to the list of known hosts.\n",
    );
    expect([known.mode, known.prompt]).toEqual(['secret', "root@192.0.2.20's password: "]);
    expect(on.run('PMX1', 'proxmox')).toMatchObject({ text: 'hello\n', exitCode: 0 });
    expect(on.run('PMX1', 'ssh 192.0.2.20 false').mode).toBe('secret');
  });

  it.each([
    ['echo no | ssh PMX2 cat', 'no\n'],
    ['echo data > /root/in; ssh PMX2 cat < /root/in > /root/out; cat /root/out', 'data\n'],
    ['echo left | { scp -q /etc/hostname PMX2:/root/name; cat; }', 'left\n'],
    ['echo left | { ssh-copy-id PMX2 > /dev/null 2>&1; cat; }', 'left\n'],
  ])('asks about the key on the terminal, and leaves the input of `%s` alone', (line, text) => {
    const on = openShell('empty-pair');
    expect(on.run('PMX1', line).prompt).toBe(QUESTION);
    expect(on.run('PMX1', 'perhaps').prompt).toBe("Please type 'yes', 'no' or the fingerprint: ");
    expect(on.run('PMX1', 'yes').mode).toBe('secret');
    expect(on.run('PMX1', 'proxmox')).toMatchObject({ text, exitCode: 0 });
  });

  it('does not take a piped “yes” as trust in the key', () => {
    const on = openShell('empty-pair');
    expect(on.run('PMX1', 'echo yes | ssh PMX2 true').prompt).toBe(QUESTION);
    expect(on.run('PMX1', 'no')).toMatchObject({ text: 'Host key verification failed.\n', exitCode: 255 });
  });

  it('opens a session on the other host and comes back', () => {
    const on = openShell('empty-pair');
    const inside = on.run('PMX1', ['ssh zeuge', 'yes', 'proxmox']);
    expect(inside.text).toContain('Linux zeuge 6.12');
    expect(inside.prompt).toBe('root@zeuge:~# ');
    const back = on.run('PMX1', 'exit');
    expect(back.text).toContain('Connection to zeuge closed.\n');
    expect(back.prompt).toBe('root@PMX1:~# ');
  });

  it('returns the exit code of the remote command', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'ssh PMX2 "exit 7"').exitCode).toBe(7);
  });

  it('needs neither key question nor password between the nodes of a cluster', () => {
    const on = openShell('pair');
    expect(on.run('PMX1', 'ssh 10.10.10.12 echo there')).toMatchObject({ text: 'there\n', exitCode: 0 });
  });

  it('exits with 255 when the remote host goes down, and the command line continues', () => {
    const on = openShell('pair');
    on.run('PMX1', "timeout 60 ssh PMX2 'sleep 100'; echo $?", 1_000);
    on.fault({ kind: 'power-off', host: 'PMX2' });
    expect(on.shown('PMX1')).toContain('client_loop: send disconnect: Broken pipe\n255\n');
  });

  it('gives up after three wrong passwords', () => {
    const on = openShell('empty-pair');
    const { text, exitCode } = on.run('PMX1', ['ssh zeuge', 'yes', 'a', 'b', 'c']);
    expect(text.match(/Permission denied, please try again\.\n/g)).toHaveLength(2);
    expect(text).toContain('root@zeuge: Permission denied (publickey,password).\n');
    expect(exitCode).toBe(255);
  });

  it('rejects users other than root', () => {
    const on = openShell('empty-pair');
    expect(on.run('PMX1', ['ssh bob@zeuge', 'yes', 'proxmox', 'proxmox', 'proxmox']).exitCode).toBe(255);
  });

  it('aborts without storing a host key that the user declines', () => {
    const on = openShell('empty-pair');
    expect(on.run('PMX1', ['ssh zeuge', 'no'])).toMatchObject({ exitCode: 255 });
    expect(on.shown('PMX1')).toContain('Host key verification failed.\n');
    expect(on.run('PMX1', 'ssh zeuge').prompt).toBe(QUESTION);
  });

  it('says why there is no connection', () => {
    const on = openShell('empty-pair');
    on.run('zeuge', 'systemctl stop ssh');
    expect(on.run('PMX1', 'ssh 192.0.2.20').text).toBe(
      'ssh: connect to host 192.0.2.20 port 22: Connection refused\n',
    );
    expect(on.run('PMX1', 'ssh -p 2222 192.0.2.12').text).toContain('port 2222: Connection refused');
    on.fault({ kind: 'power-off', host: 'PMX2' });
    expect(on.run('PMX1', 'ssh 192.0.2.12')).toMatchObject({
      text: 'ssh: connect to host 192.0.2.12 port 22: No route to host\n',
      exitCode: 255,
    });
    on.fault({ kind: 'cut-path', from: 'zeuge', to: 'PMX1', network: 'lan' });
    const late = on.run('PMX1', 'ssh 192.0.2.20');
    expect(late.text).toBe('ssh: connect to host 192.0.2.20 port 22: Connection timed out\n');
    expect(late.tookMs).toBeGreaterThan(120_000);
    expect(on.run('PMX1', 'ssh -o ConnectTimeout=5 192.0.2.20').tookMs).toBeLessThan(6_000);
    expect(on.run('PMX1', 'ssh nosuch').text).toBe(
      'ssh: Could not resolve hostname nosuch: Name or service not known\n',
    );
  });

  it('asks nothing in batch mode', () => {
    const on = openShell('empty-pair');
    const line = 'ssh -o BatchMode=yes -o StrictHostKeyChecking=no 192.0.2.20 true';
    expect(on.run('PMX1', 'ssh -o BatchMode=yes 192.0.2.20 true')).toMatchObject({
      text: 'Host key verification failed.\n',
      exitCode: 255,
      mode: 'prompt',
    });
    expect(on.run('PMX1', line)).toMatchObject({ exitCode: 255, mode: 'prompt' });
  });

  it('ends when the other host loses power', () => {
    const on = openShell('pair');
    on.run('PMX1', 'ssh PMX2');
    on.fault({ kind: 'power-off', host: 'PMX2' });
    on.advance(60_000);
    expect(on.world.shell.sessions.PMX1).toMatchObject({ host: 'PMX1', mode: 'prompt' });
    expect(on.shown('PMX1')).not.toContain('Connection to pmx2 closed.\n');
  });

  it.each([
    ['ssh', /^usage: ssh /],
    ['ssh -Z zeuge', /^unknown option -- Z\nusage: ssh /],
    ['ssh -p', /^option requires an argument -- p\n/],
  ])('%s', (line, text) => {
    const answer = openShell('empty-pair').run('PMX1', line);
    expect(answer.text).toMatch(text);
    expect(answer.exitCode).toBe(255);
  });
});
