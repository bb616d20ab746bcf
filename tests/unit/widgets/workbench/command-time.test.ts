import { expect, test } from 'vitest';
import { isEndless, runClockForCommands } from '../../../../src/widgets/workbench/command-time.ts';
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

test('endless commands are told from those that end', () => {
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
  expect([...endless, ...ending].filter(isEndless)).toEqual(endless);
});
