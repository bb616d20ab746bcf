/** Realistic runs with 200 inputs, for testing link length and replay in the browser. */

import type { Step } from '#course/exercise/exercise.ts';
import type { JournalEntry } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { isLessonLab } from '#site/exercises/catalog.ts';
import { CATALOG, loadExercise } from '#site/exercises/index.ts';
import { TICK_MS } from '#widgets/workbench/scene/page-clock.ts';

const INPUTS = 200;

export interface LongRun {
  readonly scenario: string;
  readonly entries: readonly JournalEntry[];
}

/** The inputs that the page sends when the user first types on each host. */
const logins = ['PMX1', 'PMX2', 'zeuge'].flatMap((host): Input[] => [
  { kind: 'shell.open', session: host, host, lang: 'en' },
  { kind: 'shell.resize', session: host, columns: 107, rows: 24 },
]);

const typed = (session: string, text: string): Input => ({ kind: 'shell.line', session, text });

function solutionInputs({ solution }: Step): readonly Input[] {
  return solution.flatMap((line): Input[] => {
    if (line.kind === 'fault') return [{ kind: 'hardware.fault', fault: line.fault }];
    return line.kind === 'command' ? [typed(line.host, line.text)] : [];
  });
}

/** Spaces the inputs between a second and a minute apart, in ticks of the page's clock. */
function withTimestamps(inputs: readonly Input[]): readonly JournalEntry[] {
  let atMs = 0;
  return inputs.slice(0, INPUTS).map((input, at) => {
    atMs += 1_000 + ((Math.imul(at + 1, 0x9e3779b1) >>> 0) % 1_180) * TICK_MS;
    return { atMs, input };
  });
}

/** The commands and faults of the live demo and the two-node labs, followed by the demo again. */
export async function courseRun(): Promise<LongRun> {
  const labs = await Promise.all(CATALOG.filter(isLessonLab).map(({ id }) => loadExercise(id)));
  const onPairs = labs.filter(({ start }) => start && !String(start.cluster).startsWith('trio'));
  const demo = (await loadExercise('live-demo')).steps.flatMap(solutionInputs);
  const inputs = [...demo, ...onPairs.flatMap(({ steps }) => steps.flatMap(solutionInputs)), ...demo];
  return { scenario: 'pair-qdevice', entries: withTimestamps([...logins, ...inputs]) };
}

/** A user's free exploration of two nodes, with custom names and typos. */
export function explorationRun(): LongRun {
  const rounds = Array.from({ length: INPUTS }, (_, round): Input[] => {
    const vmid = 200 + round;
    const [host, other] = round % 3 === 0 ? ['PMX2', 'PMX1'] : ['PMX1', 'PMX2'];
    return [
      typed(host, 'pvecm status'),
      typed(host, `qm create ${vmid} --name kunde-${round} --memory ${1024 + 512 * (round % 5)}`),
      typed(host, `ha-manager add vm:${vmid}`),
      typed(host, 'ha-manger status'),
      typed(host, 'ha-manager status'),
      { kind: 'hardware.fault', fault: { kind: 'power-off', host } },
      typed(other, `ping -c ${2 + (round % 4)} ${host.toLowerCase()}`),
      { kind: 'hardware.fault', fault: { kind: 'power-on', host } },
      typed('zeuge', `echo Runde ${round} >> notizen.txt`),
      typed(host, `zfs create tank/kunde${round}; zfs list`),
    ];
  });
  return { scenario: 'pair-qdevice', entries: withTimestamps([...logins, ...rounds.flat()]) };
}
