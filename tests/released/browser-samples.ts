/** The samples that a browser opens. Unit tests open all others. */
import { ALL_SAMPLES } from './samples.ts';

/** No unit test can open these, because they are about a page's markup, a deck's windows or a whole workbench. */
const WITHOUT_UNIT_TEST = [
  'release of Proxmox VE',
  'release in the sandbox',
  'plain terminal',
  'dark colours',
  'talk /en/presenter/deck/?view=speaker&deck=M5',
  'talk /presenter/deck/?view=solo&deck=short&format=4:3',
  'talk after a reload',
  'webinar: a link to a section',
  'record: answers in a lesson',
  'record: finished lab',
  'record: unfinished drill',
  'record: unfinished practical exam',
  'record: exam attempt 2, inside an incident',
  'record: the tour’s tick, shown and exported',
  'My cluster',
  'trainer: draft of an exercise',
  'trainer: own exercise, shared assignment and draft',
  'shared exercise: link and the work on it',
  'assignment in progress: its lab',
  'demo: a step of the full version',
  'demo: taken over, after a reload',
  'demo: kept changes and the speed, after a reload',
  'demo: the embed code',
  'demo: embedded at a step',
  'demo: a copied link to a step of the short version',
  'deck 3: stored, on its slides',
];

/** A unit test replays these runs, but only their page shows that it still finds the first release's storage keys. */
export const WITH_OLD_KEYS = ['sandbox after a reload on /en/sandbox/', 'lab lab-02 after a reload'];

/** Where releases have repeated a name, the oldest sample is meant. */
export const BROWSER_SAMPLES = [...WITHOUT_UNIT_TEST, ...WITH_OLD_KEYS].map((name) => {
  const sample = ALL_SAMPLES.find((one) => one.name === name);
  if (!sample) throw new Error(`No release has the sample '${name}'.`);
  return sample;
});
