import { describe, expect, it } from 'vitest';
import { answersOn } from '#course/exercise/facts/cluster.ts';
import { outcomeOf } from '#course/run/outcome.ts';
import { decodeRun, encodeRun } from '#course/run/saved-run.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import type { Start } from '#course/start/start.ts';
import { createWhatIfRun } from '#widgets/workbench/timeline/what-if-run.ts';
import { openRun } from '../../../course/run/open-run.ts';
import { SEVEN_NODES } from '../../../course/start/custom-cluster.ts';
import { type ClusterScene, openScene } from './open-scene.ts';

const POWER_CUT = { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } } as const;
const worldOf = (scene: ClusterScene) => scene.world ?? expect.unreachable();
const runOf = (scene: ClusterScene) => scene.run ?? expect.unreachable();

async function loadedDrawing(scenario: string | Start) {
  const scene = openScene('test', { scenario, lang: 'de' });
  await scene.wake();
  return scene;
}

function skip(scene: ClusterScene): void {
  scene.setPace('event');
  while (scene.tick(0));
}

describe('a scene with a Start', () => {
  it('begins after the setup, in the language of the page, and resets synchronously', async () => {
    const scene = await loadedDrawing(DUAL_NODE);
    const initial = structuredClone(worldOf(scene));
    expect([scene.canUndo.value, initial.shell.sessions.PMX1?.readerLang]).toEqual([false, 'de']);
    scene.apply(POWER_CUT);
    void scene.reset();
    scene.undo();
    scene.rewindTo(0);
    expect(scene.world).toEqual(initial);
  });

  it('restores a seven-node run from a link and in a second window', async () => {
    const scene = await loadedDrawing(SEVEN_NODES);
    scene.apply({ kind: 'shell.line', session: 'hv-muc-g', text: 'reboot' });
    scene.advance(20_000);
    expect((await openRun(scene.save() ?? '')).world).toEqual(scene.world);
    const follower = await loadedDrawing('pair');
    follower.follow(JSON.parse(JSON.stringify(scene.shown)));
    await follower.wake();
    expect(follower.world).toEqual(scene.world);
  });

  it('opens a link from before the page had a setup, and resets to the page', async () => {
    const scene = await loadedDrawing(DUAL_NODE);
    expect(
      await scene.open(encodeRun({ scenario: 'pair-qdevice-8.4', seed: 1, entries: [], endMs: 5 })),
    ).toBe(true);
    expect(answersOn(worldOf(scene), 'PMX1', '100')).toBe(false);
    await scene.reset();
    expect(scene.start).toEqual({ ...DUAL_NODE, release: '8.4' });
  });

  it('keeps the current run when a setup fails', async () => {
    const scene = await loadedDrawing('pair');
    await scene.begin({ cluster: 'trio', setup: ['PMX3# false'] });
    expect(scene.notice.value).toEqual({
      code: 'setup-failed',
      detail: "'PMX3# false' exited with 1, expected 0.",
    });
    expect([scene.scenario, scene.status.value]).toEqual(['pair', 'ready']);
  });

  it.each([
    ['echo other words > note', undefined],
    ['true', { code: 'changed' }],
    ['touch note; systemctl stop corosync', { code: 'changed' }],
  ])('reports a change only if the outcome differs: %s', async (line, notice) => {
    const scene = await loadedDrawing({ cluster: 'pair', setup: ['PMX1# echo words > note'] });
    scene.apply({ kind: 'shell.line', session: 'PMX1', text: 'cat note' });
    const scenario = { cluster: 'pair', setup: [`PMX1# ${line}`] };
    await scene.open(
      encodeRun({ ...runOf(scene), scenario, outcome: outcomeOf(worldOf(scene)), world: 'other' }),
    );
    expect(scene.notice.value).toEqual(notice);
  });

  it('answers "what if" for a fault right after the setup', async () => {
    const scene = await loadedDrawing(DUAL_NODE);
    scene.apply(POWER_CUT);
    scene.advance(300_000);
    expect(answersOn(worldOf(scene), 'PMX2', '100')).toBe(true);
    const twin = await createWhatIfRun(runOf(scene), scene.startMs.value, {
      kind: 'no-device',
      host: 'zeuge',
    });
    await scene.play(twin.run);
    expect([scene.notice.value, answersOn(worldOf(scene), 'PMX2', '100')]).toEqual([undefined, false]);
  });

  it('still reads a pinned link of format 2', () => {
    const read = decodeRun('2-uhbVfdJzCNlSZwabHD5BCtCXW0i1KwqNVh40hcuT_mmsXA');
    expect(read).toMatchObject({ ok: true, run: { scenario: { cluster: 'pair-qdevice' }, startMs: 70_786 } });
  });
});

describe('skipping to the next event', () => {
  it('stops at the recovery and reaches the running VM within five presses', async () => {
    const scene = await loadedDrawing(DUAL_NODE);
    scene.apply(POWER_CUT);
    const stops: number[] = [];
    while (stops.length < 5 && !answersOn(worldOf(scene), 'PMX2', '100')) {
      skip(scene);
      stops.push(scene.nowMs.value);
    }
    const { events, guests } = worldOf(scene);
    expect(stops).toContain(
      events.find(({ data }) => 'report' in data && data.report.type === 'recovered')?.atMs,
    );
    expect(guests.answering['100']?.at(-1)).toEqual({ host: 'PMX2', sinceMs: stops.at(-1) });
  });

  it('stops at the next replication of a healthy cluster', async () => {
    const scene = await loadedDrawing(DUAL_NODE);
    skip(scene);
    expect(worldOf(scene).events.findLast(({ type }) => type === 'replication.ended')?.atMs).toBe(
      scene.nowMs.value,
    );
  });

  it('stops when the health of Ceph changes', async () => {
    const scene = await loadedDrawing('trio-ceph');
    scene.apply({ kind: 'hardware.fault', fault: { kind: 'pull-disk', host: 'PMX1', disk: 'nvme0n1' } });
    skip(scene);
    expect(worldOf(scene).events.findLast(({ type }) => type === 'ceph.health')?.atMs).toBe(
      scene.nowMs.value,
    );
  });
});
