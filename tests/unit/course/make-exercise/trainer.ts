/** Simulates a trainer who works on a cluster, marks steps and records an exercise. */
import en from '#content/i18n/checks.en.json' with { type: 'json' };
import { runAsync } from '#course/base/task.ts';
import { readCheck } from '#course/exercise/check.ts';
import { sentenceOf } from '#course/exercise/sentence.ts';
import { recordExercise } from '#course/make-exercise/record.ts';
import { validateFile } from '#course/make-exercise/validate-file.ts';
import { writeExercise } from '#course/make-exercise/write-file.ts';
import { parseFault } from '#course/script/directives.ts';
import { buildStart } from '#course/start/build.ts';
import { shellDefinition } from '#shell/simulation.ts';
import { loadSetup } from '#site/exercises/index.ts';

const tools = { loadSetup, build: (start) => buildStart(start, { define: shellDefinition, loadSetup }) };

export const MARK = 'mark';
export const wait = (seconds) => ({ kind: 'advance', ms: seconds * 1000 });
export const line = (session, text) => ({ kind: 'shell.line', session, text });
export const keys = (session, text) => [...text].map((data) => ({ kind: 'shell.type', session, data }));
export const click = (host, text, answers?) => ({ kind: 'shell.request', host, line: text, answers });
export const fault = (words) => ({ kind: 'hardware.fault', fault: parseFault(words) });
/** Returns the inputs that enter a command and then pause, as a person would before the next one. */
export const type = (session, text, seconds = 20) => [line(session, text), wait(seconds)];

/** Plays the actions and records them as an exercise. A final mark is added at the end. */
export async function record(start, ...actions) {
  const simulation = await runAsync(tools.build(start));
  for (const host of Object.keys(simulation.world.hardware.hosts))
    simulation.apply({ kind: 'shell.open', session: host, host });
  const { startMs } = simulation;
  const marks = [];
  for (const action of [...actions.flat(), MARK]) {
    if (action === MARK) marks.push({ position: simulation.position, afterMs: simulation.nowMs - startMs });
    else simulation.apply(action);
  }
  return runAsync(recordExercise(start, { ...simulation.journal, startMs }, marks, tools));
}

export const sentences = ({ offers }) =>
  offers.map(({ check, caveat }) => {
    const sentence = sentenceOf(readCheck(check), { lang: 'en', sentences: en });
    return caveat ? `${sentence} (${caveat})` : sentence;
  });

/** Writes the exercise file, with every offered goal that has no caveat. */
export function fileOf(recorded, choices = {}) {
  return writeExercise(recorded, {
    id: 'own',
    kind: 'drill',
    lang: 'en',
    words: { title: 'Own', steps: recorded.steps.map(() => ({ title: '', task: 'Repair it.', hints: '' })) },
    goals: recorded.steps.map(({ offers }) =>
      offers.filter(({ caveat }) => !caveat).map(({ check }) => check),
    ),
    ...choices,
  });
}

export const check = (text) => validateFile(text, 'en', en);
