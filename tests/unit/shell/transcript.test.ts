/** Tests the transcript of a played script, which lesson authors and other tests rely on. */
import { describe, expect, it } from 'vitest';
import { playScript } from '#cli/shell/script.ts';
import { startSimulation } from '#shell/simulation.ts';

const SCRIPT = `// a comment
PMX1# hostname
PMX2# echo hallo > /etc/pve/probe
@ advance 1s
PMX1# cat /etc/pve/probe
@ fault power-off PMX2
@ advance 20s
PMX1# touch /etc/pve/x
PMX1# sleep 3; echo awake
`;

const TRANSCRIPT = `PMX1# hostname
PMX1
PMX2# echo hallo > /etc/pve/probe
@ advance 1s
PMX1# cat /etc/pve/probe
hallo
@ fault power-off PMX2
@ advance 20s
PMX1# touch /etc/pve/x
touch: cannot touch '/etc/pve/x': Permission denied
PMX1# sleep 3; echo awake
awake
`;

describe('a script for the shell', () => {
  it('plays to the same transcript each time', () => {
    expect(playScript(startSimulation('pair'), SCRIPT, 'PMX1')).toBe(TRANSCRIPT);
  });

  it('types an @ answer when the command above it asks, as an exercise does', () => {
    const script = `PMX1# read -p 'Name: ' a; read -p 'Town: ' b; echo "$a, $b"
      @ answer "Town" Vienna
      @ answer "Name" Eva
      PMX1# echo next`;
    expect(playScript(startSimulation('pair'), script, 'PMX1').split('\n').slice(1)).toEqual([
      'Name: Eva',
      'Town: Vienna',
      'Eva, Vienna',
      'PMX1# echo next',
      'next',
      '',
    ]);
  });

  it.each([
    'root@PMX2:~# ',
    'root@PMX2:/etc/pve#',
    'root@pmx2:~/my files# ',
    'root@PMX2 ~ # ',
    '[root@PMX2 ~]# ',
    'root@PMX2.example.net:~#\u00a0',
  ])('runs the command after the prompt %j on its node, and skips # comments', (prompt) => {
    const line = `${prompt}hostname # which one?`;
    const script = `#!/bin/bash\n  # PMX1# poweroff\n${line}\n`;
    expect(playScript(startSimulation('empty-pair'), script, 'PMX1')).toBe(`${line}\nPMX2\n`);
  });

  it.each([
    ['# remark\nhostname', /^Line 2: 'hostname' is neither .* A comment begins with/],
    ['root@PMX9:~# ls', /no host/],
    ['@ answer "Name" Eva', /must follow a command/],
    ['what is this', /neither/],
    ['@ fault explode PMX1', /no fault/],
    ['@ fault power-off PMX9', /no host/],
    ['@ advance soon', /no span/],
    ['NOHOST# ls', /no host/],
  ])('rejects %s with an explanation', (line, reason) => {
    expect(() => playScript(startSimulation('pair'), line, 'PMX1')).toThrow(reason);
  });

  it('refuses a scenario that does not exist', () => {
    expect(() => startSimulation('nothing')).toThrow("There is no scenario 'nothing'.");
  });
});
