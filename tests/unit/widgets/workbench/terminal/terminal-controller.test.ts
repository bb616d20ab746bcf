import { beforeEach, describe, expect, it } from 'vitest';
import { loadCompletion } from '#widgets/workbench/terminal/completer.ts';
import { type Screen, screenOf } from '#widgets/workbench/terminal/screen.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { type ClusterScene, openScene } from '../scene/open-scene.ts';

const transcript = ({ lines, last }: Screen) => [...lines, last].join('\n').trimEnd();

const HOSTS = ['PMX1', 'PMX2', 'zeuge'];
const key = (name: string, ctrl = false) => ({ name, ctrl, alt: false });

function clusterScene(scenario: string) {
  return openScene('test', { scenario, lang: 'de' });
}

describe('the terminal controller', () => {
  let scene: ClusterScene;
  let controller: TerminalController;
  const shown = (host: string) => transcript(screenOf(scene.world?.output ?? [], host));
  const type = (host: string, line: string) => controller.type(host, `${line}\r`);

  beforeEach(async () => {
    scene = clusterScene('pair-qdevice');
    controller = new TerminalController(scene, HOSTS);
    await scene.wake();
    controller.choose('PMX1');
  });

  it('passes each key to a pager, including text typed in the plain input field before Enter', () => {
    const last = () => shown('PMX1').split('\n').slice(-2);
    type('PMX1', 'seq 100 | less');
    expect(last()).toEqual(['23', ':']);
    controller.type('PMX1', ' ');
    expect(last()).toEqual(['46', ':']);
    for (const letter of '/88') controller.type('PMX1', letter);
    expect(last()).toEqual(['46', '/88']);
    controller.type('PMX1', '\r');
    expect(last()).toEqual(['100', '(END)']);
    controller.type('PMX1', 'g');
    expect(last()).toEqual(['23', ':']);
    controller.type('PMX1', '\r');
    expect(last()).toEqual(['24', ':']);
    controller.setLine('PMX1', 'q', 1);
    controller.submit('PMX1');
    expect(last()).toEqual(['24', 'root@PMX1:~#']);
  });

  it('has a prompt on every machine', () => {
    for (const host of HOSTS) expect(shown(host)).toMatch(new RegExp(`root@${host}:~#$`));
  });

  it('runs a typed command and shows its output', () => {
    type('PMX1', 'pvecm status');
    scene.advance(5_000);
    expect(shown('PMX1')).toContain('root@PMX1:~# pvecm status');
    expect(shown('PMX1')).toMatch(/Total votes:\s+3/);
    expect(controller.line('PMX1').text).toBe('');
  });

  it('queues lines typed before the simulator has loaded', async () => {
    const late = clusterScene('pair');
    const early = new TerminalController(late, HOSTS);
    early.type('PMX2', 'echo here\r');
    await late.wake();
    await Promise.resolve();
    late.advance(1_000);
    expect(transcript(screenOf(late.world?.output ?? [], 'PMX2'))).toContain('echo here\nhere\n');
  });

  it('runs several pasted lines one after the other and leaves the last one for Enter', () => {
    controller.paste('PMX1', 'echo one\necho two\necho three');
    scene.advance(1_000);
    expect(shown('PMX1')).toMatch(/one\n.*echo two\ntwo\n/);
    expect(controller.line('PMX1').text).toBe('echo three');
  });

  it('keeps a separate input line for each host', () => {
    controller.insert('PMX1', 'first');
    controller.choose('PMX2');
    controller.insert('PMX2', 'second');
    expect([controller.line('PMX1').text, controller.line('PMX2').text]).toEqual(['first', 'second']);
  });

  it('runs a command programmatically without changing the line being typed', () => {
    controller.insert('PMX1', 'half a line');
    controller.run('PMX1', 'echo here');
    scene.advance(1_000);
    expect(shown('PMX1')).toContain('echo here\nhere\n');
    expect(controller.line('PMX1').text).toBe('half a line');
  });

  it('walks through the history and searches it', () => {
    type('PMX1', 'echo alpha');
    type('PMX1', 'echo beta');
    scene.advance(1_000);
    controller.press('PMX1', key('ArrowUp'));
    controller.press('PMX1', key('ArrowUp'));
    expect(controller.line('PMX1').text).toBe('echo alpha');
    controller.press('PMX1', key('c', true));
    controller.press('PMX1', key('r', true));
    controller.insert('PMX1', 'bet');
    expect(controller.line('PMX1').text).toBe('echo beta');
    expect(controller.shownLine('PMX1')).toMatchObject({ replacesPrompt: true });
    controller.press('PMX1', key('Escape'));
    expect(controller.isSearching('PMX1')).toBe(false);
  });

  it('completes a word, and lists the candidates', async () => {
    await loadCompletion();
    controller.insert('PMX1', 'pvever');
    controller.press('PMX1', key('Tab'));
    expect(controller.line('PMX1').text).toBe('pveversion ');
    controller.press('PMX1', key('u', true));
    controller.insert('PMX1', 'cat /etc/host');
    controller.press('PMX1', key('Tab'));
    expect(controller.hint.value).toMatchObject({
      kind: 'candidates',
      words: expect.arrayContaining(['hosts']),
    });
  });

  it('lets Tab move the focus out after Escape, until another key is pressed', () => {
    controller.press('PMX1', key('Escape'));
    expect(controller.isLeaving.value).toBe(true);
    controller.insert('PMX1', 'x');
    expect(controller.isLeaving.value).toBe(false);
  });

  it('is in use while a command is expected, half typed or running', () => {
    expect(controller.isInUse).toBe(false);
    controller.isExpected.value = true;
    expect(controller.isInUse).toBe(true);
    controller.isExpected.value = false;
    controller.insert('PMX1', 'ping 10.10.10.12');
    expect(controller.isInUse).toBe(true);
    controller.submit('PMX1');
    expect(controller.isInUse).toBe(true);
    controller.press('PMX1', key('c', true));
    expect(controller.isInUse).toBe(false);
  });

  it('interrupts a running program', () => {
    type('PMX1', 'ping 10.10.10.12');
    scene.advance(3_000);
    expect(scene.world?.shell.sessions.PMX1?.mode).toBe('busy');
    controller.press('PMX1', key('c', true));
    scene.advance(100);
    expect(scene.world?.shell.sessions.PMX1?.mode).toBe('prompt');
  });

  it('clears the screen', () => {
    type('PMX1', 'echo here');
    scene.advance(1_000);
    controller.press('PMX1', key('l', true));
    expect(shown('PMX1')).toBe('root@PMX1:~#');
  });

  it('logs out and, with Enter, in again', () => {
    controller.press('PMX1', key('d', true));
    expect(scene.world?.shell.sessions.PMX1?.mode).toBe('closed');
    controller.press('PMX1', key('Enter'));
    scene.advance(1_000);
    expect(scene.world?.shell.sessions.PMX1?.mode).toBe('prompt');
  });

  it('runs a command that was typed while logged out, after the login', () => {
    controller.press('PMX1', key('d', true));
    type('PMX1', 'echo $((6 * 7))');
    scene.advance(1_000);
    expect(shown('PMX1')).toContain('\n42\n');
  });

  it('sends a new size to the session only with the next line', () => {
    controller.resize(61, 8);
    expect(scene.world?.shell.sessions.PMX1?.columns).not.toBe(61);
    type('PMX1', 'true');
    expect(scene.world?.shell.sessions.PMX1?.columns).toBe(61);
  });

  it('undoes a typed line together with its effects', () => {
    type('PMX1', 'echo 1 > /root/x');
    scene.advance(1_000);
    scene.undo();
    type('PMX1', 'cat /root/x');
    scene.advance(1_000);
    expect(shown('PMX1')).toContain('No such file or directory');
  });
});

describe('a password prompt', () => {
  it('does not echo what is typed', async () => {
    const scene = clusterScene('empty-pair');
    const controller = new TerminalController(scene, HOSTS);
    await scene.wake();
    controller.type('PMX1', 'pvecm create pve-cluster --link0 10.10.10.11\r');
    scene.advance(60_000);
    controller.type('PMX2', 'pvecm add 192.0.2.11 --link0 10.10.10.12\r');
    scene.advance(5_000);
    expect(scene.world?.shell.sessions.PMX2?.mode).toBe('secret');
    controller.type('PMX2', 'proxmox');
    expect(controller.shownLine('PMX2').text).toBe('');
    controller.press('PMX2', key('Enter'));
    scene.advance(5_000);
    expect(transcript(screenOf(scene.world?.output ?? [], 'PMX2'))).not.toContain(': proxmox');
  });

  it('discards a half-typed password when the program ends, but keeps a command pasted after a password', async () => {
    const scene = clusterScene('pair-qdevice');
    const controller = new TerminalController(scene, HOSTS);
    await scene.wake();
    controller.type('PMX1', 'read -s word\rhalf');
    expect(controller.line('PMX1').text).toBe('half');
    scene.apply({ kind: 'shell.key', session: 'PMX1', key: 'ctrl-c' });
    expect(controller.shownLine('PMX1').text).toBe('');
    controller.paste('PMX1', 'read -s word\nwhole\necho next');
    scene.advance(1_000);
    expect(controller.shownLine('PMX1').text).toBe('echo next');
  });
});
