/** Replays the situation behind each excerpt, and finds the answer in the World instead of in the lines. */
import { expect, it } from 'vitest';
import { output, tappableLines } from '#course/quiz/pictures/families/output.ts';
import { excerptOf, situationOf } from '#course/quiz/pictures/families/output-source.ts';
import { begin, runsGuest } from '#course/quiz/templates/play.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import { clusterState } from '#simulator/ha/live/status.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { leavesOf } from '#simulator/zfs/vdev/tree.ts';
import { askedCases } from './asked-cases.ts';

const NODES = ['PMX1', 'PMX2', 'PMX3', 'PMX4', 'PMX5'];
const PHASES = ['0s', '3300ms', '6700ms'];
const JOBS = {
  '09:20 0': 'synced',
  '09:15 0': 'quarterly',
  '09:01 0': 'rare',
  '09:10 2': 'failing',
  '09:15 1': 'failedOnce',
};

function statesOf({ command, lines }) {
  const parts = tappableLines(lines);
  if (command === 'pvecm') {
    const device = (at) => (at === 1 && lines.at(-1).endsWith('Qdevice') ? 'qdevice-' : '');
    return NODES.slice(0, parts[1].values.count).map(
      (_, at) => device(at) + (at < parts[2].values.count ? 'on' : 'off'),
    );
  }
  if (command === 'pvesr') return parts.map(({ values }) => JOBS[`${values.time} ${values.count}`]);
  return parts.map(({ kind, text }) => (kind === 'absent' ? text.trim().split(/ +/)[1].toLowerCase() : kind));
}

/** For each question, whether each line is the answer. */
const TRUTHS = {
  pvecm(world, lines) {
    const view = quorumView(world, 'PMX1');
    const showing = (start) => lines.map((line) => line.replace(/ +/g, ' ').startsWith(start));
    return {
      expected: showing(`Expected votes: ${view.expectedVotes}`),
      total: showing(`Total votes: ${view.totalVotes}`),
      needed: showing(`Quorum: ${view.quorum}`),
      verdict: showing(view.isQuorate ? 'Flags: Quorate' : `Quorum: ${view.quorum} Activity blocked`),
    };
  },
  'ha-manager'(world, lines) {
    const { node_status, service_status } = clusterState(world, 'PMX1').manager_status;
    const down = (nodeState) =>
      lines.map((line) => {
        const id = /vm:(\d+)/.exec(line)[1];
        const isRunning = NODES.some((node) => runsGuest(world, node, id));
        return !isRunning && node_status[service_status[`vm:${id}`].node] === nodeState;
      });
    return { fence: down('fence'), recovery: down('unknown'), stopped: down('online') };
  },
  pvesr(world, lines) {
    const jobs = localJobs(world, 'PMX1');
    const states = lines.slice(1).map((line) => jobs.find(({ job }) => line.startsWith(job.id)).state);
    const oldestS = Math.min(...states.map((state) => state.last_sync));
    return {
      failing: states.map((state) => state.error !== undefined),
      oldest: states.map((state) => state.last_sync < oldestS + 120),
    };
  },
  zpool(world) {
    const mirrors = poolByName(world, 'PMX1', 'tank').topLevels.map(({ vdev }) => leavesOf(vdev));
    const works = ({ state }) => state.toLowerCase() === 'online';
    return {
      silent: mirrors.flat().map(({ errors }) => errors.checksum > 0),
      reported: mirrors.flat().map(({ errors }) => errors.read + errors.write > 0),
      alone: mirrors.flatMap((disks) =>
        disks.map((disk) => !disks.some((other) => other !== disk && works(other))),
      ),
    };
  },
};

function replay(command, states, master, phase) {
  const situation = situationOf(command, states);
  const others = master ? NODES.filter((node) => node !== master) : [];
  const crms = (verb) => others.map((node) => `${node}# systemctl ${verb} pve-ha-crm`);
  const setup = master && [...crms('stop'), '@ advance 30s', ...crms('start')];
  const { simulation, play } = begin({ ...situation.start, ...(setup && { setup }) });
  if (master) expect(masterOf(simulation.world)).toBe(master);
  play(`@ advance ${phase}`, ...situation.script);
  const lines = excerptOf(play(`PMX1# ${command} status`), situation);
  return { master, lines, truths: TRUTHS[command](simulation.world, lines) };
}

it.each(Object.keys(TRUTHS))('marks the line of %s that the World confirms', (command) => {
  const played = new Map();
  for (const facts of askedCases('output', output).filter((one) => one.command === command)) {
    const states = statesOf(facts);
    const masters = command === 'ha-manager' ? NODES : [undefined];
    const key = states.join();
    if (!played.has(key))
      played.set(
        key,
        masters.flatMap((master) => PHASES.map((phase) => replay(command, states, master, phase))),
      );
    expect(played.get(key)[0].lines).toEqual(facts.lines);
    const marked = output.ask(facts, 'en').options.map(({ right }) => right);
    for (const { lines, truths, master } of played.get(key)) {
      // While a failed node is the master, nobody sets the state `fence`. That output is not the one in the picture.
      const hasFailed = ['fence', 'recovery'].includes(states[NODES.indexOf(master) - 1]);
      if (hasFailed && states.includes('fence') && !lines.join().includes('fence')) continue;
      expect(truths[facts.ask], `${facts.ask} ${key} ${master}`).toEqual(marked);
    }
  }
});

it('refuses lines that the command does not print, and a question with two answers', () => {
  const accepts = (...states) => {
    const lines = states.map((state, at) => `service vm:10${at} (PMX${at + 2}, ${state})`);
    const twin = { ask: 'stopped', lines: ['', '', '', ''] };
    return output.schema.safeParse({ command: 'ha-manager', ask: 'fence', lines, twin }).success;
  };
  expect(accepts('fence', 'stopped', 'started', 'started')).toBe(true);
  expect(accepts('fence', 'stopped', 'fence', 'started')).toBe(false);
  expect(accepts('fence', 'stopped', 'asleep', 'started')).toBe(false);
  expect(accepts('fence', 'started', 'started', 'started')).toBe(false);
});

it('tells a listener which mirror a disk belongs to', () => {
  const facts = askedCases('output', output).find(({ command }) => command === 'zpool');
  expect(output.ask(facts, 'en').options.map(({ text }) => text.split(',')[0])).toEqual([
    'sda in mirror-0',
    'sdb in mirror-0',
    'sdc in mirror-1',
    'sdd in mirror-1',
  ]);
});
