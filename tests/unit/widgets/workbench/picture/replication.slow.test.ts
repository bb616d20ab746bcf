/** Healthy replication never reads as broken in the cluster picture, and broken replication always does. */
import { describe, expect, it } from 'vitest';
import { DemoPlayer } from '#course/demo/player.ts';
import { isHostUnit } from '#course/models/faults/parts.ts';
import { rackOf } from '#course/models/faults/rack.ts';
import { simulationTarget } from '#course/script/target.ts';
import { DUAL_NODE, GUESTS } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import type { Start } from '#course/start/start.ts';
import type { World } from '#simulator/cluster.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { describeCluster } from '#widgets/workbench/picture/model/description.ts';
import { clusterView, faultActions } from '#widgets/workbench/picture/model/index.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';

const WITHOUT_JOBS: Start = { ...DUAL_NODE, workload: { ...DUAL_NODE.workload, guests: GUESTS } };
const TRIO: Start = { ...DUAL_NODE, cluster: 'trio' };
const BROKEN_WORDS =
  /stalled|overdue|failed|unreachable|cut off|blocked|not being|no replica|old (copy|disk)/i;

/** Everything that the picture and its text description say about replication. */
function replicationIn(world: World) {
  const { replication, nodes, summary } = clusterView(world, 'en');
  const counters = summary?.counters.filter(({ id }) => id !== 'downtime') ?? [];
  const replicas = nodes.flatMap(({ guests }) => guests).filter(({ isReplica }) => isReplica);
  const sentences = describeCluster(world, 'en').sentences.filter(({ key }) =>
    /^(copy|replication)/.test(key),
  );
  return [
    ...(replication ? [{ text: replication.label, tone: replication.tone }] : []),
    ...counters.map(({ label, tone }) => ({ text: label, tone })),
    ...replicas.map(({ status, tone }) => ({ text: status, tone })),
    ...sentences,
  ].map(({ text, tone }) => ({ text: text.replace(/\s/g, ' '), tone }));
}

function alarmsIn(shown: ReturnType<typeof replicationIn>): readonly string[] {
  return shown
    .filter(({ text, tone }) => tone === 'degraded' || tone === 'failed' || BROKEN_WORDS.test(text))
    .map(({ text }) => text);
}

function cluster(start: Start) {
  const simulation = simulationOf(start);
  openSessions(simulation, 'en');
  const states = new Set<string>();
  const alarms = new Set<string>();
  const texts = new Set<string>();
  const sample = () => {
    const { world } = simulation;
    for (const unit of rackOf(world).filter(isHostUnit))
      for (const { state } of unit.copies) states.add(state);
    const shown = replicationIn(world);
    for (const alarm of alarmsIn(shown)) alarms.add(alarm);
    for (const { text } of shown) texts.add(text);
  };
  /** Lets time pass, and samples the picture after each step. */
  const watch = (seconds: number, stepMs = 2000) => {
    for (let ms = 0; ms < seconds * 1000; ms += stepMs) {
      simulation.apply({ kind: 'advance', ms: stepMs });
      sample();
    }
  };
  const run = (session: string, text: string, seconds = 4) => {
    simulation.apply({ kind: 'shell.line', session, text });
    sample();
    watch(seconds, 500);
  };
  const fail = (key: string, label: string) => {
    const action = faultActions(simulation.world, key, 'en').find((one) => one.label === label);
    if (!action) throw new Error(`${key} does not offer "${label}".`);
    for (const input of action.inputs) simulation.apply(input);
  };
  const nodeOf = (vmid: string) =>
    clusterView(simulation.world, 'en').nodes.find(({ guests }) =>
      guests.some((guest) => guest.vmid === vmid && !guest.isReplica),
    )?.label;
  return { simulation, states, alarms, texts, watch, run, fail, nodeOf };
}

describe('healthy replication', () => {
  it('raises no alarm in the demo, except between the power cut and the first replication back', async () => {
    const { start, steps } = await loadExercise('live-demo');
    const simulation = simulationOf(start);
    const player = new DemoPlayer(steps, simulationTarget(simulation));
    const alarmed = new Set<string | undefined>();
    const texts = new Set<string>();
    player.play();
    while (player.state.kind === 'playing') {
      const { position } = simulation;
      if (player.next().kind === 'wait') simulation.apply({ kind: 'advance', ms: 500 });
      else if (simulation.position === position) continue;
      const shown = replicationIn(simulation.world);
      for (const { text } of shown) texts.add(text);
      // The data that the failover lost stays on display.
      if (alarmsIn(shown).some((text) => !text.endsWith('data lost')))
        alarmed.add(steps[player.stepIndex]?.id);
    }
    const ids = steps.map(({ id }) => id);
    expect([...alarmed]).toEqual(ids.slice(ids.indexOf('plug'), ids.indexOf('replicate-back') + 1));
    expect([...texts]).toEqual(
      expect.arrayContaining(['First replication pending', 'Replication running', 'Last replication']),
    );
  });

  it.each(['*/1', '*/15', 'hourly', 'sun 01:00', '2020-01-01'])(
    'raises no alarm on the schedule %s',
    (schedule) => {
      const { run, watch, states, alarms } = cluster(WITHOUT_JOBS);
      for (const job of ['100-0', '101-0'])
        run('PMX1', `pvesr create-local-job ${job} PMX2 --schedule '${schedule}'`);
      watch(120);
      watch(3700, 59_000);
      expect([...alarms]).toEqual([]);
      expect([...states]).toEqual(expect.arrayContaining(['first', 'running', 'fresh']));
    },
  );

  it('raises no alarm during and after a first transfer that outlasts the interval and delays another job', () => {
    const { run, watch, states, alarms, texts } = cluster(WITHOUT_JOBS);
    run('PMX1', "pvesr create-local-job 100-0 PMX2 --schedule '*/1' --rate 3");
    run('PMX1', "pvesr create-local-job 101-0 PMX2 --schedule '*/5'");
    watch(400, 5000);
    expect([...states]).toEqual(['first', 'running']);
    expect([...texts]).toEqual(expect.arrayContaining(['transferring', 'replica pending']));
    watch(1500, 5000);
    expect([...alarms]).toEqual([]);
    expect([...states]).toEqual(expect.arrayContaining(['due', 'fresh']));
  });

  it.each([
    ['a VM', DUAL_NODE, '100', 'qm migrate 100 NODE --online --with-local-disks', ['PMX2', 'PMX1']],
    ['a container', DUAL_NODE, '101', 'pct migrate 101 NODE --restart', ['PMX2', 'PMX1']],
    ['a VM on three nodes', TRIO, '100', 'ha-manager migrate vm:100 NODE', ['PMX2', 'PMX3', 'PMX1']],
    ['a relocated VM', DUAL_NODE, '100', 'ha-manager relocate vm:100 NODE', ['PMX2', 'PMX1']],
  ])('raises no alarm while %s migrates there and back', (_, start, vmid, command, targets) => {
    const { run, watch, alarms, nodeOf } = cluster(start);
    for (const target of targets) {
      run(nodeOf(vmid) ?? '', command.replace('NODE', target), 50);
      watch(400, 10_000);
      expect(nodeOf(vmid)).toBe(target);
    }
    expect([...alarms]).toEqual([]);
  });

  it.each([
    ['a shorter schedule', ["pvesr update 100-0 --schedule '*/1'"], 'Next run pending'],
    [
      'a disabled job',
      ['pvesr disable 100-0; pvesr disable 101-0', 'pvesr enable 100-0'],
      'Replication disabled',
    ],
    ['a deleted job', ['pvesr delete 100-0; pvesr delete 101-0'], 'Job is being removed'],
    ['a stopped guest', ['ha-manager set vm:100 --state stopped'], 'Replication'],
  ])('raises no alarm for %s', (_, commands, label) => {
    const { run, watch, alarms, texts } = cluster(DUAL_NODE);
    watch(400, 10_000);
    run('PMX1', "pvesr update 100-0 --schedule '*/30'");
    watch(300, 10_000);
    for (const command of commands) {
      run('PMX1', command);
      watch(900, 20_000);
    }
    expect([...alarms]).toEqual([]);
    expect([...texts]).toContain(label);
  });

  it('says in German when the last replication was, and what a failover would lose', () => {
    const { world } = simulationOf(DUAL_NODE);
    const counter = clusterView(world, 'de').summary?.counters[1];
    expect(counter).toMatchObject({ label: 'Letzte Replikation', around: ['vor ', expect.any(String)] });
    expect(JSON.stringify(describeCluster(world, 'de').sentences)).toContain('nach einem Failover fehlen');
  });
});

type Cluster = ReturnType<typeof cluster>;

describe('broken replication', () => {
  const stopScheduler = ({ run }: Cluster) => run('PMX1', 'systemctl stop pvescheduler');
  const cutTarget = ({ fail }: Cluster) => fail('port PMX2 eno1', 'Unplug cable');

  it.each([
    ['Replication overdue', /^overdue, \d/, stopScheduler, 420],
    ['Target unreachable', /^cut off, \d/, cutTarget, 2],
    [expect.stringMatching(/^Failed, next attempt in \d:\d\d$/), /^failed, \d/, cutTarget, 420],
    ['Replication blocked', /^blocked, \d/, ({ fail }: Cluster) => fail('host  PMX1', 'Kill pve-cluster'), 0],
    ['Replication stalled', /^replica, \d/, ({ fail }: Cluster) => fail('host  PMX1', 'Cut power'), 20],
  ])('reads “%s”, with the data at risk', (label, status, cause, seconds) => {
    const broken = cluster(DUAL_NODE);
    cause(broken);
    broken.watch(seconds);
    const { replication, nodes, summary } = clusterView(broken.simulation.world, 'en');
    expect(replication).toMatchObject({ label, tone: 'degraded' });
    expect(nodes[1]?.guests[0]?.status).toMatch(status);
    expect(summary?.counters[1]).toMatchObject({ id: 'unreplicated', tone: 'degraded' });
    const concealed = clusterView(broken.simulation.world, 'en', true);
    expect(concealed.replication?.label).toBe('Replication stalled');
    expect(concealed.nodes[1]?.guests[0]?.status).toBe('replica');
  });

  it.each([
    ['the scheduler is stopped', stopScheduler, /overdue/],
    ['the target is cut off', cutTarget, /has failed/],
  ])('does not call a first run pending when %s', (_, cause, sentence) => {
    const broken = cluster(WITHOUT_JOBS);
    broken.run('PMX1', 'pvesr create-local-job 100-0 PMX2', 1);
    cause(broken);
    broken.watch(120);
    const { nodes, summary } = clusterView(broken.simulation.world, 'en');
    expect(nodes[1]?.guests[0]).toMatchObject({ status: 'no replica', tone: 'degraded' });
    expect(summary?.text).toMatch(sentence);
    expect(summary?.text).toContain('There is no replica.');
  });

  it('waits for a node that is off, and then counts down to the attempt that succeeds', () => {
    const { simulation, fail, watch, texts } = cluster(DUAL_NODE);
    const label = () => clusterView(simulation.world, 'en').replication?.label ?? '';
    fail('host  PMX1', 'Cut power');
    watch(330, 10_000);
    expect(label()).toBe('Target unreachable');
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-on', host: 'PMX1' } });
    watch(120, 10_000);
    const [, minutes, seconds] = /^Next attempt in (\d):(\d\d)$/.exec(label()) ?? [];
    watch(Number(minutes) * 60 + Number(seconds) - 1, 1000);
    expect(label()).toBe('Next attempt in 0:01');
    watch(90);
    expect(label()).toBe('Replication');
    expect([...texts].join()).not.toMatch(/failed/i);
  });

  it('is not held up by a stale lock setting', () => {
    const { run, watch, states } = cluster(DUAL_NODE);
    run('PMX1', 'qm set 100 --lock migrate');
    watch(420, 10_000);
    expect([...states]).toContain('fresh');
    expect([...states]).not.toContain('late');
  });

  it('is overdue behind the long transfer of another job', () => {
    const { run, watch, alarms } = cluster(WITHOUT_JOBS);
    run('PMX1', "pvesr create-local-job 101-0 PMX2 --schedule '*/1'");
    watch(120, 10_000);
    run('PMX1', 'pvesr create-local-job 100-0 PMX2 --rate 3');
    watch(400, 10_000);
    expect([...alarms].join()).toContain('Replication of CT 101 to PMX2 is overdue.');
  });

  it('marks only the replica that cannot be reached on three nodes', () => {
    const { simulation, fail, watch } = cluster(TRIO);
    fail('port PMX3 eno1', 'Unplug cable');
    watch(420, 10_000);
    const { nodes, summary } = clusterView(simulation.world, 'en');
    expect(nodes.map(({ guests }) => guests[0]?.tone)).toEqual(['healthy', 'unknown', 'degraded']);
    expect(summary?.counters[1]?.id).toBe('replicated');
  });
});
