/** Simulates a candidate in the practical exam, who can use the terminal, the power switches and the clock. */
import { expect } from 'vitest';
import en from '#content/i18n/exam.en.json' with { type: 'json' };
import { checkTasks, gradePractical } from '#course/exam/practical.ts';
import { assignmentOf, isPracticalPassed, practicalStart, TASKS } from '#course/exam/tasks.ts';
import { failoversOf } from '#course/exercise/facts/failovers.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution, type ScriptLine } from '#course/script/script.ts';
import { simulationTarget } from '#course/script/target.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { CLIENT_LOG } from '#shell/client-log-location.ts';
import { solutionsBefore, tasksOf } from './solution.ts';

/** The command that the task gives for reading the client's log. */
const READ_LOG = /`(cat [^`]+)`/.exec(en['measure.log'].replace('{path}', CLIENT_LOG.path))?.[1] ?? '';

/**
 * Computes downtime and data loss as the task describes, from the log's last DOWN and UP pair after a power cut on
 * this node.
 */
function figuresIn(log: string, failedNode: string) {
  const pattern = new RegExp(
    `^(\\d+) \\d+ DOWN on ${failedNode}\\n(\\d+) \\d+ UP +on (?!${failedNode})\\w+(?:\\n\\d+ \\d+ data lost since (\\d+))?$`,
    'gm',
  );
  const [, down, up, lostSince = down] = [...log.matchAll(pattern)].at(-1) ?? [];
  return {
    cutS: Number(down),
    downtimeS: Number(up) - Number(down),
    lostS: Number(down) - Number(lostSince),
  };
}

export function candidate(seed: number) {
  const assignment = assignmentOf(seed);
  const stage = simulationTarget(simulationOf(practicalStart(seed)));
  const wait = (seconds: number) => stage.apply({ kind: 'advance', ms: Math.round(seconds * 1000) });
  const tasks = tasksOf(seed);
  const play = (lines: readonly ScriptLine[]) =>
    expect(runAtOnce(lines, stage, { timeoutMs: 300_000 })).toBeUndefined();
  const solveUntil = (task: string) => play(solutionsBefore(tasks, task));
  const type = (host: string, ...lines: string[]) =>
    play(parseSolution(lines.map((line) => `${host}# ${line}`).join('\n')));
  const print = (on: string, line: string) => {
    const from = stage.world.output.length;
    type(on, line);
    return stage.world.output
      .slice(from)
      .map(({ text }) => text)
      .join('');
  };
  const grade = (downtimeS: number | string, lostS: number | string, revealedUntilS?: number) =>
    gradePractical(
      stage.world,
      tasks,
      assignment,
      { downtimeS: `${downtimeS}`, lostS: `${lostS}` },
      0,
      revealedUntilS,
    );
  return {
    ...assignment,
    stage,
    wait,
    tasks,
    solveUntil,
    type,
    print,
    grade,
    power: (kind: 'power-off' | 'power-on', host: string, seconds = 400) => {
      stage.apply({ kind: 'hardware.fault', fault: { kind, host } });
      wait(seconds);
    },
    build: () => {
      solveUntil('failover');
      wait(415);
    },
    readLog: () => print(CLIENT_LOG.host, READ_LOG),
    measure: (failedNode: string) => figuresIn(print(CLIENT_LOG.host, READ_LOG), failedNode),
    open: () => {
      const met = checkTasks(stage.world, tasks);
      return TASKS.filter((task) => !met.includes(task));
    },
    last: () => failoversOf(stage.world, assignment.vmid).at(-1),
    passes: (downtimeS: number | string, lostS: number | string) =>
      isPracticalPassed(grade(downtimeS, lostS)),
  };
}
