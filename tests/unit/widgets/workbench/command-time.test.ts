import { expect, test, vi } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { isEndlessCommand, runClockForCommands } from '#widgets/workbench/command-time.ts';
import { openScene } from './scene/open-scene.ts';

async function pausedScene() {
  const scene = openScene('paused', { scenario: 'pair', lang: 'en', pace: 'paused' });
  await scene.wake();
  runClockForCommands(scene);
  return { scene, type: (text: string) => scene.apply({ kind: 'shell.line', session: 'PMX1', text }) };
}

test('a paused clock runs until the typed command has ended, also after a rewind', async () => {
  const { scene, type } = await pausedScene();
  type('sleep 5');
  for (let tick = 0; tick < 100; tick++) scene.tick(50);
  expect([scene.pace.value, scene.nowMs.value]).toEqual(['paused', 5000]);
  type('true');
  scene.rewindTo(1000);
  expect(scene.pace.value).toBe('paused');
  type('sleep 1');
  expect(scene.pace.value).toBe('10');
});

test('following a log leaves the clock paused', async () => {
  const { scene, type } = await pausedScene();
  type('journalctl -fu corosync');
  expect(scene.pace.value).toBe('paused');
});

test('endless commands are distinguished from those that end', () => {
  const endless = [
    'top',
    'watch pvecm status',
    'ping PMX2',
    'tail -n 3 -f x',
    'ceph -w',
    'zpool iostat -v tank 1',
  ];
  const ending = [
    'ping -c3 PMX2',
    'qm stop 100',
    'zpool iostat 1 3',
    'tail x; rm -f x',
    'zpool scrub -w tank',
  ];
  expect([...endless, ...ending].filter(isEndlessCommand)).toEqual(endless);
});

async function clickedScene(line: string, answers?: string[]) {
  const scene = openScene(`clicked ${line}`, { scenario: DUAL_NODE, lang: 'en', pace: 'paused' });
  await scene.wake();
  runClockForCommands(scene);
  scene.apply({ kind: 'shell.request', host: 'PMX1', line, answers });
  await vi.waitFor(() => expect(scene.pending.value).toBeUndefined());
  const settle = () => {
    for (let tick = 0; tick < 2000 && scene.pace.value !== 'paused'; tick++) scene.tick(50);
    expect(scene.pace.value).toBe('paused');
  };
  return { scene, settle };
}

test('a paused clock runs until HA has carried out a click', async () => {
  const { scene, settle } = await clickedScene('ha-manager migrate vm:100 PMX2');
  settle();
  expect(Object.keys(scene.world.guests.running.PMX2)).toContain('100');
  expect(Object.values(scene.world.tasks).flat()).toEqual([]);
});

test('a paused clock runs until a job that was scheduled by a click has run', async () => {
  const { scene, settle } = await clickedScene('pvesr schedule-now 100-0');
  const from = scene.world.events.length;
  settle();
  expect(scene.world.events.slice(from).map(({ type }) => type)).toContain('replication.ended');
});

test('one undo takes back a click, and stops the clock that ran for it', async () => {
  const { scene } = await clickedScene('qm set 100 --name clicked');
  expect([scene.pace.value, scene.canUndo.value]).toEqual(['10', true]);
  scene.tick(50);
  scene.undo();
  expect([scene.pace.value, scene.canUndo.value]).toEqual(['paused', false]);
  expect(scene.world.shell.requests).toBeUndefined();
});

test('a saved run restores a click with its answers', async () => {
  const { scene, settle } = await clickedScene('read name; qm set 100 --name "$name"', ['clicked']);
  settle();
  const other = openScene('opened', { scenario: DUAL_NODE, lang: 'en', pace: 'paused' });
  await other.wake(() => other.open(scene.save()));
  expect(other.notice.value).toBeUndefined();
  expect(other.world.shell.requests).toMatchObject([{ exitCode: 0 }]);
  expect(JSON.stringify(other.world)).toBe(JSON.stringify(scene.world));
});
