import { describe, expect, it } from 'vitest';
import type { Instruction } from '#course/demo/instruction.ts';
import { DemoPlayer } from '#course/demo/player.ts';
import { hasDeviceVote, memberCount } from '#course/exercise/facts/cluster.ts';
import { parseSolution } from '#course/script/script.ts';
import { simulationTarget } from '#course/script/target.ts';
import { startSimulation } from '#shell/simulation.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { openShell } from '../../support/shell.ts';

const liveDemo = await loadExercise('live-demo');
/** The player is tested on the demo's first part: from two empty nodes to three votes. */
const opening = liveDemo.steps.slice(0, 8);
const LAST = opening.length;

function setUp(seed = 1) {
  const simulation = startSimulation('empty-pair', seed);
  const player = new DemoPlayer(opening, simulationTarget(simulation));
  const { run } = openShell(simulation);
  const indexOf = (id: string) => opening.findIndex((step) => step.id === id);
  return { simulation, player, run, indexOf };
}

/** Plays to the end as a page would, and returns every instruction. */
function playAll({ simulation, player }: ReturnType<typeof setUp>): Instruction[] {
  const instructions: Instruction[] = [];
  player.play();
  for (let look = 0; look < 50_000; look++) {
    const instruction = player.next();
    instructions.push(instruction);
    if (instruction.kind === 'wait') simulation.apply({ kind: 'advance', ms: 250 });
    if (['idle', 'finished', 'failed'].includes(instruction.kind)) return instructions;
  }
  throw new Error('The demo never ends.');
}

describe('jumping', () => {
  it.each(opening.map((step, index) => [index, step.id] as const))(
    'to step %i (%s) from the start, and back from the end, gives the same cluster',
    (index) => {
      const forward = setUp();
      expect(forward.player.jump(index)).toBeUndefined();
      const round = setUp();
      round.player.jump(LAST);
      round.player.jump(index);
      expect(round.player.stepIndex).toBe(index);
      expect(round.simulation.nowMs).toBe(forward.simulation.nowMs);
      expect(JSON.stringify(round.simulation.world)).toBe(JSON.stringify(forward.simulation.world));
    },
  );

  it('plays on to the end from any step it jumped back to', () => {
    for (let index = 0; index < LAST; index++) {
      const scene = setUp();
      scene.player.jump(LAST);
      scene.player.jump(index);
      expect(playAll(scene).at(-1)?.kind).toBe('finished');
      expect(hasDeviceVote(scene.simulation.world, 'PMX2')).toBe(true);
    }
  });

  it('to the running step goes back to its start', () => {
    const { player, simulation, indexOf } = setUp();
    player.jump(indexOf('join'));
    const begin = simulation.nowMs;
    player.play();
    for (let count = 0; count < 20; count++) player.next();
    player.jump(player.stepIndex);
    expect(player.stepIndex).toBe(indexOf('join'));
    expect(simulation.nowMs).toBe(begin);
  });
});

describe('pausing', () => {
  it('stops in the middle of a line and resumes with the next character', () => {
    const { player } = setUp();
    player.play();
    const before = [player.next(), player.next(), player.next()];
    player.pause();
    expect(player.next()).toEqual({ kind: 'idle' });
    player.play();
    const after = [player.next(), player.next()];
    const text = [...before, ...after].map((one) => (one.kind === 'type' ? one.character : '?')).join('');
    expect(text).toBe('pveve');
  });

  it('stops after the current step when asked to', () => {
    const scene = setUp();
    scene.player.play(true);
    for (let look = 0; look < 5_000 && scene.player.state.kind === 'playing'; look++) {
      if (scene.player.next().kind === 'wait') scene.simulation.apply({ kind: 'advance', ms: 250 });
    }
    expect([scene.player.state.kind, scene.player.stepIndex]).toEqual(['paused', 1]);
  });
});

describe('taking over', () => {
  it('is undone by a jump', () => {
    const { player, run, simulation, indexOf } = setUp();
    player.jump(indexOf('join'));
    player.takeOver();
    run('PMX1', 'systemctl stop corosync');
    expect(player.jump(indexOf('witness'))).toBeUndefined();
    expect(memberCount(simulation.world, 'PMX1')).toBe(2);
  });

  it('keeps the player idle while the learner is in control', () => {
    const { player } = setUp();
    player.play();
    player.next();
    player.takeOver();
    player.play();
    expect(player.next()).toEqual({ kind: 'idle' });
  });

  it('resumes after a step that the learner has completed', () => {
    const scene = setUp();
    const { player, run, indexOf } = scene;
    player.jump(indexOf('create'));
    player.takeOver();
    run('PMX1', 'pvecm create pve-cluster --link0 10.10.10.11 --link1 10.10.20.11');
    expect(player.handBack()).toEqual({ kind: 'continued', step: indexOf('create') + 1 });
    expect(playAll(scene).at(-1)?.kind).toBe('finished');
  });

  it('resumes after the furthest step that the learner has completed, also from the middle of a step', () => {
    const scene = setUp();
    const { player, run, indexOf } = scene;
    player.jump(indexOf('join'));
    player.play();
    for (let count = 0; count < 12; count++) player.next();
    player.takeOver();
    run('PMX2', ['pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12', 'proxmox', 'yes']);
    run('zeuge', ['apt install -y corosync-qnetd', 'cd /etc', 'ping 192.0.2.11']);
    expect(player.handBack()).toEqual({ kind: 'continued', step: indexOf('witness') + 1 });
    expect(playAll(scene).at(-1)?.kind).toBe('finished');
  });

  it('reports when the learner has left the script, and resumes after a jump back', () => {
    const scene = setUp();
    const { player, simulation, run, indexOf } = scene;
    player.jump(indexOf('create'));
    const begin = simulation.nowMs;
    player.takeOver();
    run('PMX1', 'pvecm create wrong-name');
    const answer = player.handBack();
    expect(answer.kind).toBe('astray');
    expect(answer.kind === 'astray' && answer.reasons.join()).toContain('pve-cluster');
    player.jump(player.stepIndex);
    expect(simulation.nowMs).toBe(begin);
    expect(simulation.world.os.PMX1?.files['/etc/corosync/corosync.conf']).toBeUndefined();
    expect(playAll(scene).at(-1)?.kind).toBe('finished');
  });

  it('returns terminals to their prompt if they were left inside ssh or a program', () => {
    const scene = setUp();
    const { player, simulation, run, indexOf } = scene;
    player.jump(indexOf('two-of-two'));
    player.takeOver();
    run('PMX1', ['ssh PMX2', 'cd /tmp', 'journalctl -f']);
    player.handBack();
    const session = simulation.world.shell.sessions.PMX1;
    expect([session?.mode, session?.host, session?.cwd]).toEqual(['prompt', 'PMX1', '/root']);
    expect(playAll(scene).at(-1)?.kind).toBe('finished');
  });
});

describe('a failing step', () => {
  it('stops with the text of the unmet goal', () => {
    const { player, simulation, indexOf } = setUp();
    player.jump(indexOf('two-of-two'));
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } });
    simulation.apply({ kind: 'advance', ms: 10_000 });
    const failure = player.completeStep();
    expect(failure?.kind).toBe('check');
    expect(failure?.kind === 'check' && failure.reasons).toEqual(['PMX1 has quorum']);
    expect([player.completeStep(), player.stepIndex]).toEqual([failure, indexOf('two-of-two')]);
  });

  it('notices a network that is too slow for Corosync', () => {
    const { player, simulation } = setUp();
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'latency', network: 'corosync1', ms: 3 } });
    const failure = player.completeStep();
    expect(failure?.kind === 'check' && failure.reasons.join()).toContain('5\u00a0ms');
  });

  it('stops when a host it needs has no terminal', () => {
    const { player, simulation, indexOf } = setUp();
    player.jump(indexOf('witness'));
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'zeuge' } });
    expect(player.completeStep()).toEqual({
      kind: 'no-terminal',
      session: 'zeuge',
      line: 'zeuge# apt install corosync-qnetd',
      row: 0,
    });
  });

  it('stops at a prompt that the script has no answer for', () => {
    const simulation = startSimulation('empty-pair', 1);
    const [first] = liveDemo.steps;
    if (!first) throw new Error('no steps');
    const step = { ...first, solution: parseSolution('zeuge# apt install corosync-qnetd') };
    const player = new DemoPlayer([step], simulationTarget(simulation));
    expect(player.completeStep()).toMatchObject({ kind: 'question', session: 'zeuge' });
  });

  it('stops when a command does not end', () => {
    const simulation = startSimulation('empty-pair', 1);
    const [first] = liveDemo.steps;
    if (!first) throw new Error('no steps');
    const step = { ...first, solution: parseSolution('PMX1# ping 10.10.10.12'), timeoutMs: 5_000 };
    const player = new DemoPlayer([step], simulationTarget(simulation));
    expect(player.completeStep()).toEqual({
      kind: 'timeout',
      session: 'PMX1',
      line: 'PMX1# ping 10.10.10.12',
      row: 0,
    });
  });
});
